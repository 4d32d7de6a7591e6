import { APART, profile, read, web } from './manifests';
import { runScript } from './script';
import { ReplayOptions, replay } from '../../src/prove';
import type { ClaimLine } from '../../src/prove/timeline';

/**
 * Goal: scenarios that exist only for replays end as in a real cluster, with the same claims and revisions, and with the API server's words for a refused change.
 * Method: replays through the public function. testdata has the same runs step by step.
 */
const run = (scenario: string, spec = '', options: Partial<ReplayOptions> = {}) =>
  replay(read(web(spec)), { scenario, ...options });

test('claims have the columns of `kubectl get pvc`, with class and size once they are bound', () => {
  const { steps } = run('bootstrap');
  const columns = ({ name, status, capacity, accessModes, storageClass }: ClaimLine) =>
    [name, status, capacity, accessModes, storageClass].join('|');
  const pending = (ordinal: number) => `www-web-${ordinal}|Pending|||standard`;
  const bound = (ordinal: number) => `www-web-${ordinal}|Bound|1Gi|RWO|standard`;
  expect([...new Set(steps.flatMap(({ claims }) => claims.map(columns)))]).toEqual([
    pending(0),
    bound(0),
    pending(1),
    bound(1),
    pending(2),
    bound(2),
  ]);
  expect(steps.at(-1)!.after.claims.map(columns)).toEqual([0, 1, 2].map(bound));
});

test("claims show the normalized size, access modes in kubectl's order, and the default class", () => {
  const claims = 'accessModes: [ReadWriteMany, ReadWriteOnce], resources: {requests: {storage: 2048Mi}}';
  const text = web().replace(/accessModes: .*(?=\})/, claims);
  const [claim] = replay(read(text), { scenario: 'bootstrap' }).steps.at(-1)!.after.claims;
  expect([claim.capacity, claim.accessModes, claim.storageClass]).toEqual(['2Gi', 'RWO,RWX', 'default']);
});

describe('delete-set', () => {
  test.each([
    ['Retain', true],
    ['Delete', false],
  ])('whenDeleted: %s: the data are kept: %s', (whenDeleted, kept) => {
    const { start, steps } = run('delete-set', `persistentVolumeClaimRetentionPolicy: {whenDeleted: ${whenDeleted}}`);
    const gone = steps[steps.findIndex(({ command }) => command?.startsWith('kubectl create')) - 1].after;
    expect(gone.pods).toEqual([]);
    expect(gone.claims).toEqual(kept ? start.claims : []);
    expect(steps[steps.length - 1].after.pods.map(({ name, ready }) => `${name} ${ready}`)).toEqual([
      'web-0 1/1',
      'web-1 1/1',
      'web-2 1/1',
    ]);
    expect(steps.some(({ events }) => events.some(({ message }) => message.includes('Claim www-web-0')))).toBe(!kept);
  });

  test('does not apply to a set without pods', () => {
    expect(() => replay(read(web('', { replicas: 0 })), { scenario: 'delete-set' })).toThrow(
      'the scenario delete-set does not apply to web: replicas is 0',
    );
  });
});

describe('immutable-fields', () => {
  const FIELDS =
    /for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', (.*)'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden$/;

  test.each([
    ['1.32', ''],
    ['1.33', "'revisionHistoryLimit', "],
  ])("in %s, each change is refused in the API server's words, and the new set adopts the pods", (kubernetes, more) => {
    const { start, steps } = run('immutable-fields', '', { kubernetes });
    const refused = steps.filter(({ note }) => note !== undefined);
    expect(refused.map(({ command }) => /"spec":{"(\w+)"/.exec(command!)![1])).toEqual([
      'serviceName',
      'podManagementPolicy',
      'selector',
      'volumeClaimTemplates',
    ]);
    for (const { note } of refused) expect(FIELDS.exec(note!)![1]).toBe(more);
    expect(refused[0].note).toMatch(/^The StatefulSet "web" is invalid: spec: Forbidden: updates to statefulset spec /);
    expect(
      steps
        .map(({ command }) => command)
        .filter((command) => command !== undefined)
        .slice(-2),
    ).toEqual(['kubectl delete statefulset/web --cascade=orphan', 'kubectl create -f web.yaml']);
    expect(steps.find(({ action }) => action.startsWith('adopt'))!.action).toBe(
      'adopt web-0, adopt web-1, adopt web-2',
    );
    expect(steps[steps.length - 1].after.pods).toEqual(start.pods);
  });

  test('each field is changed to a value that it does not have', () => {
    const tried = (spec: string): { spec: object }[] =>
      run('immutable-fields', spec)
        .steps.filter(({ note }) => note !== undefined)
        .map(({ command }) => JSON.parse(/-p '(.*)'$/.exec(command!)![1]));
    const labels = { app: 'nginx-next' };
    expect(tried('')).toEqual([
      { spec: { serviceName: 'nginx-next' } },
      { spec: { podManagementPolicy: 'Parallel' } },
      { spec: { selector: { matchLabels: labels }, template: { metadata: { labels } } } },
      {
        spec: {
          volumeClaimTemplates: [
            {
              metadata: { name: 'www' },
              spec: {
                accessModes: ['ReadWriteOnce'],
                storageClassName: 'standard',
                resources: { requests: { storage: '2Ti' } },
              },
            },
          ],
        },
      },
    ]);
    expect(tried('podManagementPolicy: Parallel')[1]).toEqual({ spec: { podManagementPolicy: 'OrderedReady' } });
  });

  test('a set without claims has one immutable field less to change', () => {
    const { steps } = replay(read(web('', { claims: false })), { scenario: 'immutable-fields' });
    expect(steps.filter(({ note }) => note !== undefined)).toHaveLength(3);
  });
});

describe('failed-update', () => {
  test.each([
    ['', ['broken', '1.21', 'broken']],
    ['updateStrategy: {rollingUpdate: {partition: 2}}', ['1.21', '1.21', 'broken']],
    ['updateStrategy: {type: RollingUpdate}', ['1.21', '1.21', 'broken']],
  ])('with %j, pods that are created again have the images %j', (spec, images) => {
    const end = run('failed-update', spec).steps.at(-1)!;
    expect(end.after.pods.map(({ image }) => image.replace('nginx:', ''))).toEqual(images);
    expect(end.note).toBe('nothing more happens, and the set is not what its spec asks for');
  });

  test('the highest and the lowest pod are deleted by hand, or the only one', () => {
    const deleted = (replicas: number) =>
      replay(read(web('', { replicas })), { scenario: 'failed-update' }).steps.flatMap(
        ({ command }) => /delete pod (\S+)/.exec(command ?? '')?.[1] ?? [],
      );
    expect([deleted(3), deleted(1)]).toEqual([['web-2', 'web-0'], ['web-0']]);
  });
});

test('an unknown scenario is an error that lists the known ones', () => {
  expect(() => run('boot')).toThrow(/^unknown scenario boot; known are placement, .*, failed-update$/);
});

describe('the nodes in a replay', () => {
  const ended = (text: string, options: Partial<ReplayOptions> = {}) => {
    const { cluster, steps } = replay(read(text), { scenario: 'bootstrap', ...options });
    return { cluster, nodes: steps.at(-1)!.after.pods.map(({ node }) => node) };
  };
  const NODES = 'nodes: [{name: a1, zone: east}, {name: a2, zone: east}, {name: b1, zone: west}]';

  test.each([
    ['pods', NODES],
    ['volumes with Immediate binding', `${NODES}\nstorageClasses: [{name: standard, volumeBindingMode: Immediate}]`],
  ])('%s are placed where the fewest are: on another node, and if possible in another zone', (_, cluster) => {
    expect(ended(web('', { replicas: 5 }), profile(cluster)).nodes).toEqual(['a1', 'b1', 'a2', 'b1', 'a1']);
  });

  const SPREAD =
    'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: nginx}}}]';
  test.each<[string, boolean, string, Partial<ReplayOptions>?]>([
    ['the cluster is not described', false, web()],
    ['a profile describes them', true, web(), profile('nodes: [{name: a}]')],
    ['the pods have anti-affinity by node', true, web('', { pod: APART })],
    ['the model has fewer nodes than there are pods', false, web('', { pod: APART, replicas: 15 })],
    [
      'each pod takes a port of its node',
      true,
      web().replace('readinessProbe:', 'ports: [{containerPort: 80, hostPort: 80}]\n        readinessProbe:'),
    ],
    ['the pods have a topology spread by node', true, web('', { pod: SPREAD })],
    ['the storage class is missing', true, web(), profile('storageClasses: [{name: other}]')],
    [
      'the driver cannot provide the volumes',
      true,
      web().replace('ReadWriteOnce', 'ReadWriteMany'),
      profile('storageClasses: [{name: standard, provisioner: ebs.csi.aws.com}]'),
    ],
    ['a node is lost', true, web(), { scenario: 'node-lost' }],
  ])('are shown if needed: %s: %s', (_, shown, text, options = {}) =>
    expect(ended(text, options).cluster !== undefined).toBe(shown),
  );
});

test('the note that the set is stuck is at the last step', () => {
  const end = 'nothing more happens, and the set is not what its spec asks for';
  const text = runScript('set name=web replicas=1 image=nginx:1 settled\n\nimage nginx:2 broken\n\nhold web-0');
  expect(text.split('\n\n').map((block) => block.includes(end))).toEqual([false, true, false]);
});

test('a wrong serviceName is reported with commands that show it', () => {
  const { troubles } = replay(read(web('', { serviceName: 'web' })), { scenario: 'bootstrap' });
  expect(troubles).toEqual([
    {
      object: 'statefulset/web',
      problem: expect.stringContaining('; write serviceName: nginx'),
      look: expect.arrayContaining([
        'kubectl get service,endpointslices -o wide',
        'kubectl exec web-0 -- nslookup web-0.web',
      ]),
    },
  ]);
});

describe('the advice of a replay', () => {
  const problemsOf = (manifest: string, options: ReplayOptions) =>
    replay(read(manifest), options).troubles!.map(({ problem }) => problem);

  test('for a wrong serviceName', () => {
    const [problem] = problemsOf(web('', { serviceName: 'web' }), { scenario: 'bootstrap' });
    expect(problem).toContain('--cascade=orphan first, which keeps pods and PVCs; ');
  });

  test('for a new major version', () => {
    const manifest = web('', { image: 'postgres:16' }).replace(/\b80\b/g, '5432');
    const problems = problemsOf(manifest, { scenario: 'roll-image', image: 'postgres:17' });
    expect(problems.join()).toContain('pg_dumpall and restore into a new StatefulSet, or');
  });
});
