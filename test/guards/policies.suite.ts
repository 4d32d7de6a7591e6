/** Goal: real API servers and controllers keep each promise of the guards, and each way out works as it is printed. */
import { Yaml } from 'cdk8s';
import { BOTH, guarded, namespaceObject, textOf } from './program';
import { addNode, Stage, startBench } from './stage';
import { StatefulWorkloadProps } from '../../src';
import { releaseClaims } from '../../src/advice/release';
import { guardsText } from '../../src/report/guards-text';
import { Bench } from '../cluster-bench/bench';
import { snippet } from '../docs/manual';
import { pause } from '../nodes/processes';
import { prove } from '../../src/prove';
import { read } from '../prove/manifests';
import { diagnosisOfText } from '../diagnose/live';
import { ORDER_GUARD_WAITS, pattern } from '../messages';

/** Both user names of the controller, each with the policies of a StatefulSet and with those of a platform team. */
const DISTRIBUTIONS = [
  { title: '1.34, shared user', version: undefined, hasControllerAccounts: false, installedPolicies: false },
  { title: '1.34, accounts', version: undefined, hasControllerAccounts: true, installedPolicies: true },
  { title: '1.33, accounts', version: '1.33.4', hasControllerAccounts: true, installedPolicies: false },
  { title: '1.32, shared user', version: '1.32.3', hasControllerAccounts: false, installedPolicies: false },
  { title: '1.31, shared user', version: '1.31.4', hasControllerAccounts: false, installedPolicies: true },
  { title: '1.30, accounts', version: '1.30.3', hasControllerAccounts: true, installedPolicies: false },
];

const IN_ORDER = [{ pod: 'db-2' }, { pod: 'db-1' }, { pod: 'db-0' }];
const NOT_READY = pattern`${ORDER_GUARD_WAITS}`;
/** The API server compiles changed policies once in a second. */
const RELOAD = 3;

describe.each(DISTRIBUTIONS)('$title', ({ installedPolicies, ...distribution }) => {
  let bench: Bench;
  beforeAll(async () => {
    bench = await startBench(distribution);
    if (installedPolicies) await bench.apply(guardsText());
  }, 600_000);
  afterAll(() => bench.end());

  const manifestsOf = (namespace: string, props: StatefulWorkloadProps = {}): string =>
    textOf([namespaceObject(namespace), ...guarded(namespace, { guards: { ...BOTH, installedPolicies }, ...props })]);

  async function deploy(namespace: string, props: StatefulWorkloadProps = {}): Promise<Stage> {
    const stage = new Stage(bench, namespace);
    await bench.apply(manifestsOf(namespace, props));
    await Promise.all([stage.settled(), pause(RELOAD)]);
    return stage;
  }

  const errorOf = (request: Promise<unknown>): Promise<string> =>
    request.then(
      () => 'no error',
      ({ message }) => message.replace(/^(?:.*\n){2}/, ''),
    );
  const liveObjects = (stage: Stage): Promise<string> =>
    stage.kubectl('get sts,pods,pvc,controllerrevisions,events,nodes -o json');

  /** Types the commands that `diagnose` prints for this input. */
  async function followAdvice(input: string): Promise<void> {
    const { sets, workloads } = diagnosisOfText(input);
    const [{ state, steps }] = [...sets, ...workloads];
    expect(state).toBe('STUCK');
    const commands = steps.flatMap(({ command }) => command ?? []);
    expect(commands).not.toEqual([]);
    for (const command of commands) await bench.type(command);
  }

  describe('the order guard', () => {
    test.concurrent('holds an update while a pod is down, and leaves a StatefulSet without the label alone', async () => {
      const [stage, other] = await Promise.all([deploy('update'), deploy('unguarded', { guards: {} })]);
      for (const each of [stage, other]) await each.takeDown(0).then(() => each.setImage(2));
      await stage.refused(NOT_READY);
      stage.setSick(0, false);
      await Promise.all([stage.settled(), other.settled()]);
      expect(stage.deletions).toEqual(IN_ORDER);
      expect(other.deletions[0]).toEqual({ pod: 'db-2', otherWasDown: expect.any(Number) });
      expect(diagnosisOfText(await liveObjects(stage)).exitCode).toBe(0);
    });

    test.concurrent('holds an update while a pod terminates, and a rollback too', async () => {
      const stage = await deploy('terminating');
      await stage.deleteByHand(0);
      await stage.setImage(2);
      await stage.until('db-1 stops', () => stage.deletions.length === 2);
      await stage.setImage(1);
      await stage.settled();
      expect(stage.deletions.filter(({ otherWasDown }) => otherWasDown !== undefined)).toEqual([]);
    });

    test.concurrent('scales down from the top, and to zero although a pod is down', async () => {
      const stage = await deploy('smaller', { replicas: 5 });
      await stage.takeDown(0);
      await stage.edit({ replicas: 3 });
      await stage.refused(NOT_READY);
      await stage.deleteByHand(0);
      await stage.settled();
      expect(stage.deletions).toEqual([{ pod: 'db-4' }, { pod: 'db-3' }]);
      await stage.takeDown(0);
      await stage.kubectl('scale sts db --replicas=0');
      await stage.settled();
    });

    test.concurrent('has a way out if a pod leaves a scale-down out of turn', async () => {
      const stage = await deploy('gap');
      await stage.takeDown(1);
      await stage.edit({ replicas: 1 });
      await stage.deleteByHand(1);
      await stage.until(
        'the status counts two pods',
        async () => (await stage.kubectl('get sts db -o jsonpath={.status.replicas}')) === '2',
      );
      await followAdvice(await liveObjects(stage));
      await stage.settled();
    });

    test.concurrent('lets an unready pod be replaced, and has a way out if a broken pod holds up its fix', async () => {
      const stage = await deploy('broken');
      const isBroken = (ordinal: number) =>
        stage.pod(ordinal)?.status.containerStatuses?.[0].state.waiting !== undefined;
      await stage.setImage('missing');
      await stage.until('db-2 is broken', () => isBroken(2));
      await stage.deleteByHand(0);
      await stage.until('db-0 is broken', () => isBroken(0));
      await stage.setImage(3);
      await stage.refused(/db-1 waits/);
      await followAdvice(await liveObjects(stage));
      await stage.settled();
    });

    test.concurrent('lets evictions and the garbage collector pass while a pod is down', async () => {
      const stage = await deploy('others');
      await stage.kubectl('delete pdb --all');
      await stage.takeDown(0);
      await bench.api.evict('others', 'db-1');
      await stage.until('db-1 is evicted', () => stage.pod(1).metadata.deletionTimestamp !== undefined);
      await stage.kubectl('delete sts db --cascade=foreground');
      expect(stage.size).toBe(0);
    });
  });

  describe('deletion protection', () => {
    test.concurrent('covers existing PVCs without a restart, outlasts the StatefulSet, and can be released', async () => {
      const stage = await deploy('shop', { guards: {} });
      await deploy('shop');
      expect(stage.deletions).toEqual([]);
      await stage.kubectl('delete sts db');
      const requests = [
        'pvc data-db-0',
        'namespace shop',
        'sa db-deletion-protection',
        '--raw /api/v1/namespaces/shop/persistentvolumeclaims',
      ];
      const errors = await Promise.all(requests.map((what) => errorOf(stage.kubectl(`delete ${what}`))));
      expect(errors).toEqual(requests.map(() => expect.stringContaining('may-be-deleted')));

      await followAdvice(errors[0]);
      await stage.kubectl('delete pvc data-db-0');
      await bench.type(releaseClaims(stage, ['data-db-0', 'data-db-1']));
      await stage.kubectl('delete pvc data-db-1');
      expect(Object.keys(await bench.volumes('shop'))).toEqual(['data-db-2']);
      await bench.type(/kubectl annotate .*/.exec(errors[1])![0]);
      await stage.kubectl('delete namespace shop');
    });

    test.concurrent('refuses the garbage collector, and leaves other PVCs alone', async () => {
      const stage = await deploy('collected');
      const { spec } = guarded('collected').find(({ kind }) => kind === 'StatefulSet').spec.volumeClaimTemplates[0];
      const owner = await bench.api.create('/api/v1/namespaces/collected/configmaps', { metadata: { name: 'owner' } });
      const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: owner.metadata.uid }];
      for (const name of ['data-db-7', 'data-db-other-0', 'scratch']) {
        await bench.api.create('/api/v1/namespaces/collected/persistentvolumeclaims', {
          metadata: { name, ownerReferences },
          spec,
        });
      }
      await stage.kubectl('delete configmap owner');
      await stage.until(
        'the other PVCs are gone',
        async () => Object.keys(await bench.volumes('collected')).length <= 4,
      );
      await pause(1);
      expect(await bench.volumes('collected')).toHaveProperty('data-db-7');
    });

    test.concurrent('outlasts helm uninstall, and the manual removes it', async () => {
      const stage = new Stage(bench, 'released');
      const chart = `cd; mkdir -p chart/templates; cat > chart/templates/all.yaml; printf 'name: db\nversion: 1.0.0' > chart/Chart.yaml`;
      await bench.type(
        `${chart}; helm install db chart`,
        Yaml.stringify(namespaceObject('released'), ...guarded('released', { guards: { ...BOTH, installedPolicies } })),
      );
      await Promise.all([stage.settled(), pause(RELOAD)]);
      await errorOf(bench.type('helm uninstall db'));
      await stage.until('the pods are gone', () => stage.size === 0);
      await pause(RELOAD);
      expect(await stage.kubectl('get namespace released -o jsonpath={.status.phase}')).toBe('Active');
      expect(await errorOf(stage.kubectl('delete pvc data-db-0'))).toContain('may-be-deleted');
      await bench.type(snippet('how-to/guard-a-database', 'release-one', { shop: 'released' }));
      await bench.type(snippet('how-to/guard-a-database', 'release-all', { shop: 'released' }));
      await stage.kubectl('delete namespace released');
    });
  });

  describe('one after the other', () => {
    test('the checker recognizes the policies as the API server stores them', async () => {
      const stored = await bench.type(
        'kubectl get -n update sts,sa,validatingadmissionpolicies,validatingadmissionpolicybindings -o yaml',
      );
      const [set] = prove(read(stored), { guarantees: ['hygiene/guards'] }).sets;
      expect(set).toMatchObject({ diagnostics: [], summary: { deletionProtection: true } });
    });

    test('a taint evicts ready pods while another pod is down', async () => {
      await addNode(bench, 'node-1');
      await bench.type('kubectl cordon node-0');
      const stage = await deploy('tainted');
      await stage.takeDown(0);
      await bench.type('kubectl taint node node-1 lost=true:NoExecute; kubectl uncordon node-0');
      await stage.until('all pods have moved', () =>
        [0, 1, 2].every((at) => stage.pod(at)?.spec.nodeName === 'node-0'),
      );
    });

    /** Deletes the bindings whose line passes this filter, and applies them again. */
    async function recreateBindings(filter: string, namespace: string): Promise<void> {
      const list =
        'kubectl get validatingadmissionpolicybindings --no-headers -o custom-columns=:.metadata.name,:.metadata.annotations';
      await bench.type(
        `${list} | grep map | ${filter} | cut -d ' ' -f 1 | xargs kubectl delete validatingadmissionpolicybinding`,
      );
      await pause(RELOAD);
      await bench.apply(installedPolicies ? guardsText() : manifestsOf(namespace));
      await pause(RELOAD);
    }

    test('the guard holds after a tool has pruned the bindings, and created them again', async () => {
      const stage = await deploy('pruned');
      await recreateBindings('grep -v Prune=false', 'pruned');
      await stage.takeDown(0);
      await stage.setImage(2);
      await stage.refused(NOT_READY);
      stage.setSick(0, false);
      await stage.settled();
      expect(stage.deletions).toEqual(IN_ORDER);
    });

    test('after all bindings were deleted, PVCs stay protected, and updates stop with a way out', async () => {
      const stage = await deploy('frozen');
      await recreateBindings('cat', 'frozen');
      await stage.setImage(2);
      await stage.refused(/130887/);
      expect(stage.deletions).toEqual([]);
      await followAdvice(await liveObjects(stage));
      await stage.until('db-2 is updated', () => stage.pod(2)?.spec.containers[0].image.endsWith(':2'));

      const newer = await deploy('newer');
      expect(await errorOf(newer.kubectl('delete namespace newer'))).toContain('may-be-deleted');
      await followAdvice(await errorOf(newer.kubectl('set image sts/db server=example.com/server:2')));
      await pause(RELOAD);
      await newer.setImage(2);
      await newer.settled();
    });
  });
});
