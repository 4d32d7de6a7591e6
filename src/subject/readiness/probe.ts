import type { Container, Probe } from '../../manifest/api/types';
import { linear } from '../../manifest/linear';

/** A probe as one line: `exec command and its arguments`, `GET :8080/path?query`, `tcp 5672` or `grpc 2379`. */
export function probeText(probe: Probe, container: Container): string {
  if (probe.exec !== undefined) return `exec ${(probe.exec.command ?? []).join(' ')}`;
  if (probe.httpGet !== undefined) {
    const { path = '/', port } = probe.httpGet;
    return `GET :${portNumber(port, container)}${path.startsWith('/') ? path : `/${path}`}`;
  }
  if (probe.tcpSocket !== undefined) return `tcp ${portNumber(probe.tcpSocket.port, container)}`;
  return `grpc ${probe.grpc?.port ?? ''}`;
}

const portNumber = (port: number | string, { ports = [] }: Container): number | string =>
  ports.find(({ name }) => name === port)?.containerPort ?? port;

/**
 * Whether a probe checks the answer that it gets. The kubelet checks the status of GET; a command has to do it itself.
 */
export const looksAtAnswer = (text: string): boolean =>
  text.startsWith('GET ') ||
  linear(/\b[ef]?grep\b|\bwget\b|--fail\b|\s-[a-zA-Z]*f[a-zA-Z]*\s|\[|\btest\s|\bjq\s+-e/).test(text);
