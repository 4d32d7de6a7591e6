/**
 * With an issued certificate, a server takes TLS at a second port. Its peers and Jobs stay at the first: a replica has one
 * port for both uses, and Sentinel would send clients without TLS to it.
 */
import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { CERTIFICATES } from '../../toolkit/server/server';
import { mountCertificates } from '../../toolkit/tls/certificates';
import { StatefulWorkload } from '../../workload/stateful-workload';

export const TLS_PORT = 6390;
export const PROXY_TLS_PORT = 6391;

/** The request for everything but that second port. */
export const withoutIssued = (request: DatabaseRequest): DatabaseRequest =>
  request.generatedCertificate ? { ...request, tls: undefined } : request;

export function offerTls(workload: StatefulWorkload, request: DatabaseRequest): void {
  const [server] = workload.containers;
  mountCertificates(server, workload, request, CERTIFICATES);
  server.addPort({ number: TLS_PORT, name: 'tls' });
  server.env.addVariable('OFFERED_CERTIFICATES', kplus.EnvValue.fromValue(CERTIFICATES));
  server.env.addVariable('TLS_PORT', kplus.EnvValue.fromValue(String(TLS_PORT)));
  const proxy = workload.containers.find(({ name }) => name === 'proxy');
  proxy?.addPort({ number: PROXY_TLS_PORT, name: 'proxy-tls' });
  proxy?.env.addVariable('TLS_PORTS', kplus.EnvValue.fromValue(`${PROXY_TLS_PORT}:${TLS_PORT}`));
}
