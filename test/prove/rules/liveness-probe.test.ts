import { changed, findings } from './sound';

const ZOOKEEPER = '["sh", "-c", "echo srvr | nc localhost 2181 | grep Mode"]';
const probes = (readiness: string, liveness: string) =>
  changed(
    ['registry.example:5000/db:17.2', 'our-zookeeper:3.9'],
    [
      'readinessProbe: {tcpSocket: {port: 5432}}',
      `readinessProbe: {exec: {command: ${readiness}}}\n        livenessProbe: {exec: {command: ${liveness}}, failureThreshold: 6}`,
    ],
  );

describe('hygiene/liveness-probe', () => {
  it('reports a liveness probe that fails without a quorum', () => {
    const message =
      'the liveness probe of container db of StatefulSet db asks the same as its readiness probe, which other pods decide';
    expect(findings(probes(ZOOKEEPER, ZOOKEEPER))).toEqual([`hygiene/liveness-probe warning 22:9 ${message}`]);
  });

  it('accepts the same probes on a single server, which has no other pods', () => {
    expect(findings(probes(ZOOKEEPER, ZOOKEEPER).replace('replicas: 3', 'replicas: 1'))).toEqual([]);
  });

  it('accepts a liveness probe that checks only its own process', () => {
    expect(findings(probes(ZOOKEEPER, ZOOKEEPER.replace('srvr', 'ruok')))).toEqual([]);
    expect(
      findings(
        changed([
          'readinessProbe: {tcpSocket: {port: 5432}}',
          'readinessProbe: {tcpSocket: {port: 5432}}\n        livenessProbe: {tcpSocket: {port: 5432}}',
        ]),
      ),
    ).toEqual([]);
  });
});
