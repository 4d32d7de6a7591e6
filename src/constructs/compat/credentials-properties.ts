import { Construct } from 'constructs';
import { Credentials } from '../model/options/credentials';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { refuse } from '../validation/refuse';

/** Adapts the deprecated properties `credentialsSecretName` and `credentialsSecretKeys`. */
export function adaptCredentials(where: Construct, props: StatefulDatabaseProps): Credentials | undefined {
  const { credentials, credentialsSecretName, credentialsSecretKeys } = props;
  if (credentials && (credentialsSecretName ?? credentialsSecretKeys) !== undefined) {
    refuse(
      where,
      'credentials is set beside credentialsSecretName or credentialsSecretKeys',
      'the servers have one Secret',
      'Keep only credentials. For a Secret of your own, write Credentials.fromSecretName(name, keys)',
    );
  }
  if (credentialsSecretName === undefined) return credentials;
  return Credentials.fromSecretName(credentialsSecretName, credentialsSecretKeys);
}
