import { SOUND, autoscaler, changed, diagnosticsOf, findings } from './sound';

const rule = 'hygiene/anti-affinity';
const AFFINITY = /      affinity:\n(?: {8,}.*\n)+?(?= {6}containers)/;
const TERM = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}';
const without = (instead = '') => SOUND.replace(AFFINITY, instead);
const spread = (app: string) =>
  `      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: ${app}}}}]\n`;
const own = (what: string) => `the ${what} of StatefulSet db selects none of its own pods`;

describe(rule, () => {
  it('reports replicas that can share a node', () => {
    expect(findings(without())).toEqual([
      `${rule} warning 10:5 StatefulSet db has neither pod anti-affinity nor topology spread`,
    ]);
    expect(findings(without().replace('replicas: 3', 'replicas: 1'))).toEqual([]);
    expect(findings(without().replace('  replicas: 3\n', '') + autoscaler())).toEqual([
      `${rule} warning 9:5 StatefulSet db has neither pod anti-affinity nor topology spread`,
    ]);
  });

  it.each([
    [5, 'affinity: {podAntiAffinity'],
    [6, 'topologySpreadConstraints'],
  ])('advises %d replicas to use separate nodes, or more to spread', (replicas, advice) => {
    expect(diagnosticsOf(without().replace('replicas: 3', `replicas: ${replicas}`))[0].advice).toContain(
      `write ${advice}`,
    );
  });

  it.each([
    ['another label', TERM.replace('app: db', 'app: web')],
    ['no selector', '{topologyKey: kubernetes.io/hostname}'],
    ['another namespace', TERM.replace('{topologyKey', '{namespaces: [other], topologyKey')],
  ])('reports an anti-affinity with %s', (_, term) => {
    expect(findings(changed([TERM, term]))).toEqual([`${rule} warning 13:9 ${own('pod anti-affinity')}`]);
  });

  it('reports a topology spread that selects other pods', () => {
    expect(findings(without(spread('web')))).toEqual([`${rule} warning 12:7 ${own('topology spread')}`]);
  });

  it.each([
    ['a topology spread', spread('db')],
    [
      'a preferred anti-affinity',
      `      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: ${TERM}}]}}\n`,
    ],
    [
      'a label expression',
      '      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, ' +
        'labelSelector: {matchExpressions: [{key: app, operator: In, values: [db, web]}]}}]}}\n',
    ],
    [
      'a topology spread next to an anti-affinity to other pods',
      `      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${TERM.replace('app: db', 'app: web')}]}}\n${spread('db')}`,
    ],
  ])('accepts %s', (_, instead) => {
    expect(findings(without(instead))).toEqual([]);
  });

  it('accepts a hostPort or hostNetwork, which also keep pods apart', () => {
    expect(
      findings(
        without().replace('        env:\n', '        ports: [{containerPort: 5432, hostPort: 5432}]\n        env:\n'),
      ),
    ).toEqual([]);
    const listening = (instead: string) =>
      findings(without(instead).replace('        env:\n', '        ports: [{containerPort: 5432}]\n        env:\n'));
    expect(listening('      hostNetwork: true\n').filter((line) => line.startsWith(rule))).toEqual([]);
    expect(listening('')).toHaveLength(1);
  });
});
