import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/database-request';
import { refuse } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** @throws if the user named no Secret with the passwords of the engine */
export function requireCredentials(
  workload: StatefulWorkload,
  { credentials }: DatabaseRequest,
  engine: string,
  keys: readonly string[],
): kplus.ISecret {
  const quoted = keys.map((key) => `'${key}'`);
  return (
    credentials ??
    refuse(
      workload,
      `${engine} has no credentials`,
      'everybody who can reach it could read and change everything',
      `Create a Secret with the key${keys.length > 1 ? 's' : ''} ${quoted.join(' and ')} and write ` +
        'credentials: Credentials.fromSecretName(name), or write credentials: Credentials.generated()',
    )
  );
}
