/** The properties that `Defaults.V1_4` and a cache fill in. A program that writes them out gets the same manifests. */
import { IConstruct } from 'constructs';
import { isOn } from '../../defaults/features';
import { profileOf } from '../engines/profile-of';
import { Claim } from '../model/options/claim';
import { Credentials } from '../model/options/credentials';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { refuse } from '../validation/refuse';

export function completeProps(where: IConstruct, written: StatefulDatabaseProps): StatefulDatabaseProps {
  let props = withCacheProps(where, written);
  if (isOn(props, 'generatedCredentials')) props = { ...props, credentials: credentialsOf(props) };
  if (isOn(props, 'failover')) props = { ...props, engine: props.engine._withFailover ?? props.engine };
  if (isOn(props, 'closedNetwork')) props = { ...props, clients: props.clients ?? [] };
  return props;
}

/** Only where synthesis would otherwise throw, so that no running database begins to ask its clients for a password. */
function credentialsOf(props: StatefulDatabaseProps): Credentials | undefined {
  const { credentials, credentialsSecretName, credentialsSecretKeys, engine } = props;
  if ((credentials ?? credentialsSecretName ?? credentialsSecretKeys) !== undefined) return credentials;
  return profileOf(engine).requiresCredentials ? Credentials.generated() : undefined;
}

function withCacheProps(where: IConstruct, props: StatefulDatabaseProps): StatefulDatabaseProps {
  const { claim = Claim.none(), engine, resources } = props;
  const limit = engine._cacheMemory;
  if (limit === undefined) return props;
  if (resources?.memory?.limit !== undefined) {
    refuse(
      where,
      'there are cacheMemory and a memory limit',
      'both set the same limit',
      'Leave the one in resources out',
    );
  }
  const memory = { request: resources?.memory?.request ?? limit, limit };
  return { ...props, claim, resources: { ...resources, memory } };
}
