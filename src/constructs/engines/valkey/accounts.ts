import { PORT, SENTINEL_PORT } from './containers';
import { AccountSupport, Naming } from '../../model/contract/account-support';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { Access } from '../../model/options/accounts-options';
import { script } from '../../scripts/script';
import { isAtLeast } from '../../toolkit/images/release';
import { CERTIFICATES, members } from '../../toolkit/server/server';
import { authority } from '../../toolkit/tls/certificates';
import { values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

/**
 * Databases are prefixes of keys and channels. A colon follows them, so no database can match the keys of another.
 *
 * https://valkey.io/topics/acl/
 */
const VALKEY_NAMING: Naming = {
  engine: 'Valkey',
  databases: { without: ' \t:*?[]\\"\'' },
  roles: { reserved: /^default$/, without: ' \t\\"\'' },
};

interface Servers {
  readonly hasSentinel: boolean;
  readonly version: string;
}

export function valkeyAccounts(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  { hasSentinel, version }: Servers,
): AccountSupport {
  const ports = hasSentinel ? [PORT, SENTINEL_PORT] : [PORT];
  const peers = members(workload, request, (host) => ports.map((port) => `${host}:${port}`).join(' '));
  return {
    naming: VALKEY_NAMING,
    hasPrefixes: true,
    // Redis 6.2 has no rule for keys that a user may only read.
    access: Object.values(Access).filter((each) => each !== Access.READ_ONLY || isAtLeast(version, [7])),
    check: {
      command: ['sh', '-c', script('valkey/check.sh')],
      environment: values({
        SERVICE: hasSentinel ? `${workload.name}-sentinel:${SENTINEL_PORT}` : `${workload.name}-read-write:${PORT}`,
        PEERS: peers.join(' '),
        CERTIFICATES: request.tls ? CERTIFICATES : '',
      }),
      mounts: authority(workload, request, CERTIFICATES),
    },
  };
}
