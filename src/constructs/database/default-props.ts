/** The properties that follow from the engine. A program that writes them out gets the same manifests. */
import { IConstruct } from 'constructs';
import { asBuiltIn } from '../toolkit/base/built-in-engine';
import { profileOf } from '../engines/profile-of';
import { issuedCertificateName } from '../model/names';
import { Claim } from '../model/options/claim';
import { Credentials } from '../model/options/credentials';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { refuse } from '../validation/refuse';

export function completeProps(where: IConstruct, name: string, written: StatefulDatabaseProps): StatefulDatabaseProps {
  const props = withCertificate(name, withCacheProps(where, written));
  const needsGenerated = props.credentials === undefined && profileOf(props.engine).requiresCredentials;
  return needsGenerated ? extended(props, { credentials: Credentials.generated() }) : props;
}

function withCertificate(name: string, props: StatefulDatabaseProps): StatefulDatabaseProps {
  const { engine, tls = true, tlsSecretName, tlsSecretKeys } = props;
  const needsIssued = tls && asBuiltIn(engine)?.issuance && tlsSecretName === undefined && tlsSecretKeys === undefined;
  return needsIssued ? extended(props, { tlsSecretName: issuedCertificateName(name) }) : props;
}

function withCacheProps(where: IConstruct, props: StatefulDatabaseProps): StatefulDatabaseProps {
  const { claim = Claim.none(), engine, resources } = props;
  const limit = asBuiltIn(engine)?.cacheMemory;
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
  return extended(props, { claim, resources: { ...resources, memory } });
}

/** Unlike a spread, it keeps the properties that are getters of a class. */
function extended(props: StatefulDatabaseProps, more: Partial<StatefulDatabaseProps>): StatefulDatabaseProps {
  const copy = Object.create(Object.getPrototypeOf(props));
  return Object.defineProperties(copy, Object.getOwnPropertyDescriptors({ ...props, ...more }));
}
