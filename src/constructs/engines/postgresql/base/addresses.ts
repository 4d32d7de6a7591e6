/** How a server reaches the other servers. */
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { PEER_TIMEOUT } from '../parameters';
import { CERTIFICATES, PASSFILE, PORT } from '../paths';

/** The connection string for standbys. With certificates, it verifies the host name of the primary. */
function primaryConnection(hosts: string, request: DatabaseRequest): string {
  const encryption = request.tls ? ` sslmode=verify-full sslrootcert=${CERTIFICATES}/ca.crt` : '';
  return `host=${hosts} port=${PORT} user=replicator passfile=${PASSFILE} ${PEER_TIMEOUT}${encryption}`;
}

/**
 * Variables with the addresses of other servers. None depends on the number of replicas; otherwise scaling would
 * restart every server.
 */
export function addresses(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
  return {
    PRIMARY: `${workload.name}-0`,
    PRIMARY_CONNECTION: primaryConnection(workload.podHost(0), request),
    SERVICE: workload.serviceName,
    PASSFILE,
  };
}
