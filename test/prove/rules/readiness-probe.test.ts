import { autoscaler, changed, diagnosticsOf, findings } from './sound';

const PROBE = '        readinessProbe: {tcpSocket: {port: 5432}}\n';
const message = 'hygiene/readiness-probe warning 17:9 no container of StatefulSet db has a readiness probe';

describe('hygiene/readiness-probe', () => {
  it.each(['OrderedReady', 'Parallel'])('reports several replicas without a readiness probe under %s', (policy) => {
    expect(
      findings(changed([PROBE, ''], ['  replicas: 3\n', `  replicas: 3\n  podManagementPolicy: ${policy}\n`])),
    ).toEqual([message.replace('17:', '18:')]);
  });

  it('reports one replica without a readiness probe if an autoscaler can add more', () => {
    const scaled = autoscaler().replace('minReplicas: 3', 'minReplicas: 1');
    expect(findings(changed([PROBE, ''], ['  replicas: 3\n', '']) + scaled)).toEqual([message.replace('17:', '16:')]);
  });

  it.each([
    ['a startup probe, which delays readiness', PROBE, PROBE.replace('readiness', 'startup')],
    ['a readiness gate', PROBE, '      readinessGates: [{conditionType: example.com/synced}]\n'],
    [
      'a sidecar with a readiness probe',
      PROBE,
      '      initContainers:\n      - {name: agent, image: "a:1", restartPolicy: Always, readinessProbe: {tcpSocket: {port: 1}}}\n',
    ],
  ])('accepts %s', (_, from, to) => {
    const moved = to.startsWith('      ') && !to.startsWith('        ');
    expect(
      findings(moved ? changed([from, ''], ['      volumes:\n', `${to}      volumes:\n`]) : changed([from, to])),
    ).toEqual([]);
  });

  it.each([
    ['of its own container', '        ports: [{containerPort: 7100}]\n', 'ports: [{port: 5432}]', 7100],
    ['for clients', '        ports: [{containerPort: 4369}, {containerPort: 5672}]\n', 'ports: [{port: 5432}]', 5672],
    ['for members if there is no other', '        ports: [{containerPort: 7000}]\n', 'ports: [{port: 5432}]', 7000],
    ['of the governing Service', '', 'ports: [{port: 80, targetPort: 9094}]', 9094],
    ['without a number', '', 'ports: [{port: 80, targetPort: clients}]', undefined],
  ])('suggests a probe of the port %s', (_, own, served, port) => {
    const [{ advice }] = diagnosticsOf(changed([PROBE, own], ['ports: [{port: 5432}]', served]));
    expect(advice).toBe(
      `write a readinessProbe that asks the member itself${port === undefined ? '' : `, such as readinessProbe: {tcpSocket: {port: ${port}}}`}`,
    );
  });

  it('accepts one replica without a readiness probe, but not two', () => {
    expect(findings(changed([PROBE, ''], ['replicas: 3', 'replicas: 1']))).toEqual([]);
    expect(findings(changed([PROBE, ''], ['replicas: 3', 'replicas: 2']))).toEqual([message]);
  });

  it.each([
    [
      'readinessProbe',
      'tcpSocket: {port: sql}',
      'ports: [{name: sgl, containerPort: 5432}]',
      'write port: sgl, or name a port of the container sql',
    ],
    ['startupProbe', 'httpGet: {port: sql}', '', 'write port: NUMBER, or name a port of the container sql'],
  ])('reports a %s of a port that the container does not name: %s', (which, asks, ports, advice) => {
    const probed = (named: string) =>
      diagnosticsOf(changed([PROBE, `        ${which}: {${asks}}\n        ${named}\n`]));
    expect(probed(ports)).toMatchObject([
      {
        severity: 'error',
        advice,
        message: `no pod of StatefulSet db becomes ready: the ${which} of container db asks port sql, and the container has no port of that name`,
      },
    ]);
    expect(probed('ports: [{name: sql, containerPort: 5432}]')).toEqual([]);
  });
});
