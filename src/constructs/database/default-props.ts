/** The properties that `Defaults.V1_4` fills in. A program that writes them out gets the same manifests. */
import { Defaults, hasDefaults } from './defaults';
import { StatefulDatabaseProps } from './stateful-database-props';
import { Credentials } from '../accounts/credentials';

export function completeProps(props: StatefulDatabaseProps): StatefulDatabaseProps {
  if (!hasDefaults(props, Defaults.V1_4)) return props;
  const engine = props.engine._withFailover ?? props.engine;
  return { ...props, engine, credentials: credentialsOf(props), clients: props.clients ?? [] };
}

/** Only where synthesis would otherwise throw, so that no running database begins to ask its clients for a password. */
function credentialsOf(props: StatefulDatabaseProps): Credentials | undefined {
  const { credentials, credentialsSecretName, credentialsSecretKeys, engine } = props;
  if ((credentials ?? credentialsSecretName ?? credentialsSecretKeys) !== undefined) return credentials;
  return engine._requiresCredentials ? Credentials.generated() : undefined;
}
