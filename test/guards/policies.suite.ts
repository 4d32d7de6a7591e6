/** Goal: real API servers and controllers keep each promise of the guards, and each way out works as it is printed. */
import { Yaml } from 'cdk8s';
import { edited, MESSAGE_EDITS, type PolicyEdit, REJECTED_EDITS } from './edits';
import { BOTH, guarded, namespaceObject, sharedPolicies, textOf } from './program';
import { GUARD_RELEASES, releasedGuards } from './releases';
import { RELOAD, addNode, Stage, startBench } from './stage';
import { programsOf } from '../../conformance/refuter/programs';
import { ClaimRetention, StatefulWorkloadProps } from '../../src';
import { affectedBy } from '../../src/plan/report';
import { planOf } from '../plan/manifests';
import { releaseClaims } from '../../src/advice/release';
import { guardsText } from '../../src/report/guards-text';
import { Bench } from '../cluster-bench/bench';
import { snippet } from '../docs/manual';
import { pause } from '../nodes/processes';
import { prove } from '../../src/prove';
import { profile, read } from '../prove/manifests';
import { diagnosisOfText } from '../diagnose/live';
import { ORDER_GUARD_CHECKED, ORDER_GUARD_WAITS, pattern } from '../messages';

/** Both user names of the controller. */
const DISTRIBUTIONS = [
  { title: '1.38, accounts', version: '1.38', hasControllerAccounts: true },
  {
    title: '1.38, shared user',
    version: '1.38',
    hasControllerAccounts: false,
    isGateOff: true,
  },
  { title: '1.37, accounts', version: '1.37', hasControllerAccounts: true },
  { title: '1.36, shared user', version: '1.36', hasControllerAccounts: false },
  { title: '1.35, accounts', version: '1.35', hasControllerAccounts: true },
  { title: '1.34, shared user', version: undefined, hasControllerAccounts: false },
  { title: '1.34, accounts', version: undefined, hasControllerAccounts: true },
  { title: '1.33, accounts', version: '1.33.4', hasControllerAccounts: true },
  { title: '1.32, shared user', version: '1.32.3', hasControllerAccounts: false },
  { title: '1.31, shared user', version: '1.31.4', hasControllerAccounts: false },
  { title: '1.30, accounts', version: '1.30.3', hasControllerAccounts: true },
];

const underNewName = (object: any): object => ({ ...object, metadata: { name: `${object.metadata.name}.edited` } });

const IN_ORDER = [{ pod: 'db-2' }, { pod: 'db-1' }, { pod: 'db-0' }];
const NOT_READY = pattern`${ORDER_GUARD_WAITS}`;

const errorOf = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => 'no error',
    ({ message }) => message.replace(/^(?:.*\n){2}/, ''),
  );

/** Types the commands that `diagnose` prints for this input. */
async function typeAdvice(bench: Bench, input: string): Promise<void> {
  const { sets, workloads } = diagnosisOfText(input);
  const [{ state, steps }] = [...sets, ...workloads];
  expect(state).toBe('STUCK');
  const commands = steps.flatMap(({ command }) => command ?? []);
  expect(commands).not.toEqual([]);
  for (const command of commands) await bench.type(command);
}

describe.each(DISTRIBUTIONS)('$title', ({ title, version, hasControllerAccounts, isGateOff }) => {
  const minor = Number(title.slice(2, 4));
  const isSince38 = minor >= 38;
  /** With the gate MaxUnavailableStatefulSet, the controller replaces a pod that is down first, and then waits for it. */
  const waitsItself = minor >= 37 && !isGateOff;
  let bench: Bench;
  beforeAll(async () => {
    bench = await startBench(
      { programs: programsOf(version), hasControllerAccounts },
      isGateOff ? { MaxUnavailableStatefulSet: false } : {},
    );
    await bench.apply(guardsText());
    // The first run builds a version that conda-forge lacks.
  }, 1_800_000);
  afterAll(() => bench.end());

  const manifestsOf = (namespace: string, props: StatefulWorkloadProps = {}, claim?: string): string =>
    textOf([namespaceObject(namespace), ...guarded(namespace, props, claim)]);

  /** Types the commands that `plan` prints under one of its rules. */
  async function followPlan(old: string, next: string, rule: string): Promise<void> {
    const commands = affectedBy(planOf(old, next, profile('guardPolicies: true')))
      .flatMap(({ consequences }) => consequences.filter((each) => each.rule === rule))
      .flatMap(({ details }) => details.flatMap((detail) => detail.commands ?? []));
    expect(commands).not.toEqual([]);
    await bench.type(`set -e\n${commands.join('\n')}`);
  }

  /** Keeps db-0 down, and updates the image. Expects that no ready pod goes until db-0 is back. */
  async function expectHeldUpdate(stage: Stage): Promise<void> {
    await stage.keepDown(0);
    await stage.setImage(2);
    if (waitsItself)
      await stage
        .until('db-0 is updated', () => stage.pod(0)?.spec.containers[0].image.endsWith(':2'))
        .then(() => pause(RELOAD));
    else await stage.refused(NOT_READY);
    expect(stage.deletions).toEqual([]);
    stage.setSick(0, false);
    await stage.settled();
    expect(stage.deletions).toEqual(waitsItself ? IN_ORDER.slice(0, 2) : IN_ORDER);
  }

  /** The answers to the manual's check. */
  async function checked(namespace: string): Promise<{ order: boolean; deletionProtection: boolean }> {
    const output = await bench.type(`${snippet('how-to/guard-a-database', 'check', { shop: namespace })}\ntrue`);
    return { order: output.includes(ORDER_GUARD_CHECKED), deletionProtection: output.includes('may-be-deleted') };
  }

  async function deploy(namespace: string, props: StatefulWorkloadProps = {}): Promise<Stage> {
    const stage = new Stage(bench, namespace);
    await bench.apply(manifestsOf(namespace, props));
    await Promise.all([stage.settled(), pause(RELOAD)]);
    return stage;
  }

  const liveObjects = (stage: Stage): Promise<string> =>
    stage.kubectl('get sts,pods,pvc,controllerrevisions,events,nodes -o json');

  const followAdvice = (input: string): Promise<void> => typeAdvice(bench, input);

  describe('the order guard', () => {
    test.concurrent('holds an update while a pod is down, and leaves a StatefulSet without the label alone', async () => {
      const [stage, other] = await Promise.all([deploy('update'), deploy('unguarded', { guards: {} })]);
      await other.takeDown(0).then(() => other.setImage(2));
      await Promise.all([expectHeldUpdate(stage), other.settled()]);
      expect(other.deletions[0]).toEqual({ pod: 'db-2', otherWasDown: waitsItself ? undefined : expect.any(Number) });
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
      // From 1.38 on, a scale-down does not wait for a pod that is down.
      if (!isSince38) await stage.takeDown(0);
      await stage.edit({ replicas: 3 });
      if (!isSince38) await stage.refused(NOT_READY).then(() => stage.deleteByHand(0));
      await stage.settled();
      expect(stage.deletions).toEqual([{ pod: 'db-4' }, { pod: 'db-3' }]);
      await stage.takeDown(0);
      await stage.kubectl('scale sts db --replicas=0');
      await stage.settled();
    });

    test.concurrent.each(['deleted', 'failed'])(
      'replaces a %s pod in a scale-down, while another pod stays down',
      async (how) => {
        const stage = await deploy(how, { replicas: 5 });
        const { uid } = stage.pod(0).metadata;
        await stage.takeDown(1);
        await (how === 'failed' ? stage.fail(0) : stage.deleteByHand(0));
        await stage.edit({ replicas: 3 });
        await stage.until('db-0 is replaced', () => ![undefined, uid].includes(stage.pod(0)?.metadata.uid));
        if (isSince38) await stage.until('the scale-down ends', () => stage.size === 3);
        else await stage.refused(NOT_READY).then(() => expect(stage.deletions).toEqual([]));
        stage.setSick(1, false);
        await stage.settled();
      },
    );

    test.concurrent.each([4, 5])(
      'replaces a lower pod, and holds an update, while the highest of %d pods stops slowly',
      async (replicas) => {
        const stage = await deploy(`slow-${replicas}`, { replicas });
        await stage.keepStopping(replicas - 1);
        await stage.edit({ replicas: 3, template: { metadata: { annotations: { edited: 'true' } } } });
        await stage.until('the highest pod stops', () => stage.deletions.length > 0);
        // For one sync, the status counts the stopping pod in the place of db-1.
        const { uid } = stage.pod(1).metadata;
        await stage.deleteByHand(1);
        await stage.until('db-1 is replaced', () => ![undefined, uid].includes(stage.pod(1)?.metadata.uid));
        await pause(RELOAD);
        const deleted = replicas === 4 ? ['db-3'] : ['db-4', ...(isSince38 ? ['db-3'] : [])];
        expect(stage.deletions.map(({ pod }) => pod)).toEqual(deleted);
        await stage.kubectl('create configmap remedy');
        await stage.settled();
      },
    );

    test.concurrent('has the way out that `plan` prints if pods leave at both ends', async () => {
      const stage = await deploy('moved');
      const [old, next] = [manifestsOf('moved'), manifestsOf('moved', { replicas: 1, ordinalsStart: 1 })];
      await bench.apply(next);
      await stage.refused(/db-2 waits/);
      await followPlan(old, next, 'guards');
      await stage.settled();
    });

    test.concurrent('ends, or has a way out, if a pod leaves a scale-down out of turn', async () => {
      const stage = await deploy('gap');
      await stage.takeDown(1);
      await stage.edit({ replicas: 1 });
      if (isSince38) return stage.settled();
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
      if (!waitsItself) await stage.refused(/db-1 waits/).then(async () => followAdvice(await liveObjects(stage)));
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

    test.concurrent('outlasts a rejected commit and edits of the marker, and each printed release works', async () => {
      const stage = await deploy('renamed');
      const [old, next] = [manifestsOf('renamed'), manifestsOf('renamed', {}, 'store')];
      const errors = [
        await errorOf(bench.apply(next)),
        await errorOf(stage.kubectl('label sa db-deletion-protection cdk8s-stateful/deletion-protection-')),
        await errorOf(stage.kubectl('annotate sa db-deletion-protection cdk8s-stateful/protected-pvcs-')),
      ];
      expect(errors).toEqual(errors.map(() => expect.stringContaining('kubectl annotate serviceaccount')));
      expect(await checked('renamed')).toEqual({ order: true, deletionProtection: true });

      const listIs = (claims: string) =>
        stage.kubectl(
          `annotate sa db-deletion-protection --overwrite --dry-run=server 'cdk8s-stateful/protected-pvcs=${claims}'`,
        );
      await listIs('data-db-* notes');
      for (const release of [
        () => bench.type(/kubectl annotate serviceaccount .*/.exec(errors[0])![0]),
        () => followPlan(old, next, 'protected'),
        () => bench.type(snippet('how-to/guard-a-database', 'unlist', { shop: 'renamed' })),
      ]) {
        await stage.kubectl('annotate sa db-deletion-protection cdk8s-stateful/may-be-unlisted-');
        await expect(listIs('store-db-*')).rejects.toThrow('may-be-unlisted');
        await release();
        await listIs('store-db-*');
      }
    });

    test.concurrent('lets a pod return under whenScaled: Delete, after the release that `plan` prints', async () => {
      const stage = await deploy('retention');
      const next = manifestsOf('retention', {
        guards: { ...BOTH, deletionProtection: false },
        persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE },
      });
      await followPlan(manifestsOf('retention'), next, 'guards');
      await bench.apply(next);
      await stage.edit({ replicas: 2 });
      await stage.until('its PVC is gone', async () => !('data-db-2' in (await bench.volumes('retention'))));
      await stage.edit({ replicas: 3 });
      await stage.settled();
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
        Yaml.stringify(namespaceObject('released'), ...guarded('released')),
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

    test('the API server rejects and accepts the same edits of a policy as the checker', async () => {
      const isAccepted = (edit: PolicyEdit): Promise<boolean> =>
        bench.type('kubectl apply --dry-run=server -f -', textOf(edited(edit).slice(0, 1).map(underNewName))).then(
          () => true,
          () => false,
        );
      const accepted = [];
      for (const edit of [...REJECTED_EDITS, ...MESSAGE_EDITS]) if (await isAccepted(edit)) accepted.push(edit.title);
      expect(accepted).toEqual(MESSAGE_EDITS.map((edit) => edit.title));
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
    async function recreateBindings(filter: string): Promise<void> {
      const list =
        'kubectl get validatingadmissionpolicybindings --no-headers -o custom-columns=:.metadata.name,:.metadata.annotations';
      await bench.type(
        `${list} | grep map | ${filter} | cut -d ' ' -f 1 | xargs kubectl delete validatingadmissionpolicybinding`,
      );
      await pause(RELOAD);
      await bench.apply(guardsText());
      await pause(RELOAD);
    }

    test('the guard holds after a tool has pruned the bindings, and created them again', async () => {
      const stage = await deploy('pruned');
      await recreateBindings('grep -v Prune=false');
      expect(await checked('pruned')).toEqual({ order: true, deletionProtection: true });
      await expectHeldUpdate(stage);
    });

    test('after all bindings were deleted, an update goes on or has a way out, and the check tells which', async () => {
      const stage = await deploy('frozen');
      await recreateBindings('cat');
      await stage.setImage(2);
      if (!isSince38) {
        await stage.refused(/130887/);
        expect(stage.deletions).toEqual([]);
        await followAdvice(await liveObjects(stage));
      }
      await stage.until('db-2 is updated', () => stage.pod(2)?.spec.containers[0].image.endsWith(':2'));
      expect(await checked('frozen')).toEqual({ order: isSince38, deletionProtection: true });
    });

    test('after all was deleted and applied again, a StatefulSet takes updates, and the check says if it is guarded', async () => {
      const all = `${guardsText()}\n${textOf(guarded('trial'))}`;
      const stage = await deploy('trial');
      await errorOf(bench.type('kubectl delete -f -', all));
      await Promise.all([stage.until('the pods are gone', () => stage.size === 0), pause(RELOAD)]);
      await bench.apply(all);
      await Promise.all([stage.settled(), pause(RELOAD)]);
      expect(await checked('trial')).toEqual({ order: isSince38, deletionProtection: true });
      stage.deletions.length = 0;
      if (isSince38) await expectHeldUpdate(stage);
      else await stage.setImage(2).then(() => stage.settled());
    });
  });
});

const isOfDb = ({ metadata }: any): boolean => !metadata.name.includes('orders');

/** The StatefulSet `db` of the stored releases, with the shared policies. */
const MOVED = [...sharedPolicies(), ...guarded('shop', { securityContext: undefined })];

describe.each(GUARD_RELEASES)('the policies of %s, on 1.38', (release) => {
  let bench: Bench;
  beforeAll(async () => (bench = await startBench({ programs: programsOf('1.38') })), 1_800_000);
  afterAll(() => bench.end());

  test('one merge moves their StatefulSet to the shared policies, which end a scale-down that they hold up', async () => {
    const stage = new Stage(bench, 'shop');
    await bench.apply(textOf([namespaceObject('shop'), ...releasedGuards(release, 'own').filter(isOfDb)]));
    await Promise.all([stage.settled(), pause(RELOAD)]);
    const uids = (): string[] => [1, 2].map((ordinal) => stage.pod(ordinal)?.metadata.uid);
    const before = uids();
    await bench.apply(textOf(MOVED));
    await pause(RELOAD);
    expect(uids()).toEqual(before);

    await stage.takeDown(0);
    await stage.edit({ replicas: 2 });
    if (release === '1.6.0') {
      await stage.deleteByHand(0);
      await stage.until('db-0 is gone', () => stage.pod(0) === undefined);
      await stage.refused(NOT_READY);
      await pause(RELOAD);
      expect(stage.pod(0)).toBeUndefined();
    }
    await bench.type(snippet('how-to/update-the-library', 'delete-own-policies'));
    await pause(RELOAD);
    // The controller has backed off, and an edit wakes it.
    await stage.kubectl('annotate sts db touched=1');
    stage.setSick(0, false);
    await stage.settled();
    await expect(stage.kubectl('delete pvc data-db-2')).rejects.toThrow('may-be-deleted');
  });
});

test('on 1.34, both guards hold at each moment of a move from the policies of 1.6.0 to the shared policies', async () => {
  const bench = await startBench();
  try {
    const stage = new Stage(bench, 'shop');
    await bench.apply(textOf([namespaceObject('shop'), ...releasedGuards('1.6.0', 'own').filter(isOfDb)]));
    await Promise.all([stage.settled(), pause(RELOAD)]);
    await stage.keepDown(0);
    await stage.kubectl('rollout restart sts db');
    await stage.refused(NOT_READY);

    const move = { isDone: false };
    const steps = (async () => {
      await bench.apply(textOf(MOVED));
      await pause(RELOAD);
      await bench.type(snippet('how-to/update-the-library', 'delete-own-policies'));
      await pause(RELOAD);
    })().finally(() => (move.isDone = true));
    const answers = new Set<boolean>();
    for (let round = 0; !move.isDone; round++) {
      // Each edit makes the controller try its deletion again.
      await stage.kubectl(`annotate sts db --overwrite round=${round}`);
      answers.add((await errorOf(stage.kubectl('delete pvc data-db-2 --dry-run=server'))).includes('may-be-deleted'));
    }
    await steps;
    expect([answers, stage.deletions]).toEqual([new Set([true]), []]);
    expect(await bench.type('kubectl get validatingadmissionpolicybindings -o name')).not.toContain('shop.db');
    stage.setSick(0, false);
    await stage.settled();
    expect(stage.deletions).toEqual(IN_ORDER);
  } finally {
    await bench.end();
  }
}, 300_000);

test('on 1.34, `diagnose` has a way out if the watch of 1.6.0 refuses each update', async () => {
  const bench = await startBench();
  try {
    const policies = textOf(releasedGuards('1.6.0', 'shared'));
    for (const verb of ['apply', 'delete', 'apply'])
      await bench.type(`kubectl ${verb} -f -; sleep ${RELOAD}`, policies);
    const stage = new Stage(bench, 'newer');
    await bench.apply(textOf([namespaceObject('newer'), ...guarded('newer')]));
    await stage.settled();
    await typeAdvice(bench, await errorOf(stage.kubectl('set image sts/db server=example.com/server:2')));
    await pause(RELOAD);
    await stage.setImage(2);
    await stage.settled();
  } finally {
    await bench.end();
  }
}, 300_000);
