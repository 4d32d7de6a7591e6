/** Goal: under the real Argo CD, Helm and Flux's library, the guards hold, and the tools do what `plan` says of them. */
import { join } from 'node:path';
import { ownPolicies } from '../guards/releases';
import { Tools } from './tools';
import { application, applierOf, type Manifest, merged, yamlOf } from './versions';
import { guarded, sharedPolicies } from '../guards/program';
import { RELOAD, Stage, startBench } from '../guards/stage';
import { ORDER_GUARD_WAITS, pattern } from '../messages';
import { pause } from '../nodes/processes';

const POLICY_KINDS = 'validatingadmissionpolicies,validatingadmissionpolicybindings';

let tools: Tools;
beforeAll(async () => {
  tools = await Tools.start(startBench);
});
afterAll(() => tools.end());
const withImage = (objects: readonly Manifest[]): Manifest[] =>
  JSON.parse(JSON.stringify(objects).replace('server:1', 'server:2'));

/** Applies the objects of one unit. Without objects, it removes the unit. */
type Apply = (objects: readonly Manifest[]) => Promise<void>;

function byArgoCd(name: string, ...syncOptions: string[]): Apply {
  const app = merged(application(name, join(tools.folder, name)), { spec: { syncPolicy: { syncOptions } } });
  return async (objects) => {
    if (objects.length === 0) return void (await tools.type(`kubectl delete application ${name} -n argocd`));
    const commit = await tools.commit(name, objects);
    await tools.bench.apply(yamlOf([app]));
    await tools.type(`kubectl annotate --overwrite application ${name} -n argocd argocd.argoproj.io/refresh=normal`);
    await tools.synced(app, commit);
    const { phase, message } = (await tools.live(app))!.status.operationState;
    if (phase !== 'Succeeded') throw new Error(message);
  };
}

function byHelm(name: string): Apply {
  const applier = applierOf('Flux HelmRelease', name, { objects: [] });
  let isInstalled = false;
  return async (objects) => {
    await tools.call(objects.length === 0 ? 'uninstall' : isInstalled ? 'upgrade' : 'install', applier, objects);
    isInstalled = objects.length > 0;
  };
}

function byFlux(name: string): Apply {
  const applier = applierOf('Flux Kustomization', name, { objects: [] });
  const idOf = ({ kind, metadata }: Manifest): string => `${kind} ${metadata.name}`;
  let inventory: readonly Manifest[] = [];
  return async (objects) => {
    if (objects.length > 0) await tools.call('apply', applier, objects);
    const stale = inventory.filter((old) => !objects.map(idOf).includes(idOf(old)));
    if (stale.length > 0) await tools.call('prune', applier, stale);
    inventory = objects;
  };
}

const TOOLS = [
  { tool: 'Argo CD', id: 'argo', by: byArgoCd },
  { tool: 'Helm', id: 'helm', by: byHelm },
  { tool: 'Flux', id: 'flux', by: byFlux },
];

async function deploy(name: string, apply: Apply, objects: readonly Manifest[]): Promise<Stage> {
  await tools.createNamespace(name);
  const stage = new Stage(tools.bench, name);
  await apply(objects);
  await Promise.all([stage.settled(), pause(RELOAD)]);
  return stage;
}

const isProtected = ({ namespace }: Stage): Promise<boolean> =>
  tools.type(`kubectl delete pvc data-db-0 --dry-run=server -n ${namespace}`).then(
    () => false,
    ({ message }) => message.includes('may-be-deleted'),
  );

const uidsOf = (stage: Stage): Promise<string> => stage.kubectl("get sts,pods -o jsonpath='{.items[*].metadata.uid}'");

async function expectHeld(stage: Stage, update: () => Promise<void>): Promise<void> {
  await stage.takeDown(0);
  // Argo CD waits for the health of a wave, so its sync may end only with the rollout.
  const updated = update();
  await stage.refused(pattern`${ORDER_GUARD_WAITS}`);
  expect(stage.deletions).toEqual([]);
  stage.setSick(0, false);
  await updated;
  await stage.settled();
}

// Each of these tests brings the shared policies, and removes them. The binding that tools keep stays.
describe.each(TOOLS)('$tool, in a cluster without policies', ({ tool, id, by }) => {
  afterEach(async () => {
    await tools.type(`kubectl get ${POLICY_KINDS} -o name | { grep -v watch || true; } | xargs -r kubectl delete`);
    await tools.type(
      `kubectl get ${POLICY_KINDS} -o name | grep /cdk8s-stateful | xargs -r -I {} kubectl patch {} --type=merge -p '{"metadata": {"annotations": null, "labels": null}}'`,
    );
    await pause(RELOAD);
  });

  test('one merge moves a StatefulSet to the shared policies, restarts nothing, and never leaves its data unprotected', async () => {
    const name = `moved-${id}`;
    const apply = by(name);
    const stage = await deploy(name, apply, [...guarded(name), ...ownPolicies(name)]);
    const before = await uidsOf(stage);
    const moved = [...sharedPolicies(), ...guarded(name)];
    const merge = { isDone: false };
    const applied = apply(moved)
      .then(() => pause(RELOAD))
      .finally(() => (merge.isDone = true));
    const answers = [];
    while (!merge.isDone) answers.push(await isProtected(stage));
    await applied;
    expect(new Set(answers)).toEqual(new Set([true]));
    expect(await uidsOf(stage)).toBe(before);
    const left = await tools.type(`kubectl get validatingadmissionpolicybindings -o name | grep -o '${name}.*'`);
    expect(left).toBe(`${name}.db.deletion-protection\n${name}.db.order-guard-watch\n`);

    await tools.type(`kubectl delete ${POLICY_KINDS} ${left.replaceAll('\n', ' ')}`);
    await pause(RELOAD);
    expect(await isProtected(stage)).toBe(true);
    await expectHeld(stage, () => apply(withImage(moved)));
    await apply([]);
  });

  // Flux applies both within the second in which the API server loads policies, so either can be first.
  if (tool === 'Flux') return;

  test(`the shared policies are ${tool === 'Helm' ? 'too late' : 'in time'} for an image in the same merge`, async () => {
    const name = `together-${id}`;
    const apply = by(name);
    const stage = await deploy(name, apply, guarded(name, { guards: {} }));
    const merge = (): Promise<void> => apply(withImage([...sharedPolicies(), ...guarded(name)]));
    if (tool === 'Helm') {
      await stage.takeDown(0).then(merge);
      await stage.until('db-2 is deleted beside db-0', () => stage.deletions[0]?.otherWasDown !== undefined);
    } else {
      await expectHeld(stage, merge);
    }
    await apply([]);
  });
});

describe("with the platform's policies", () => {
  const policies = (): Promise<string> => tools.type(`kubectl get ${POLICY_KINDS} -o name`);
  beforeAll(async () => {
    await byArgoCd('platform', 'ServerSideApply=true')(sharedPolicies());
    await pause(RELOAD);
  });

  test.each(TOOLS)(
    '$tool: the PVCs stay protected through a rejected commit and a removal, which leaves no policy',
    async ({ id, by }) => {
      const name = `removed-${id}`;
      const [apply, before] = [by(name), await policies()];
      const stage = await deploy(name, apply, guarded(name));
      await expect(apply(guarded(name, {}, 'store'))).rejects.toThrow('may-be-unlisted');
      expect(await isProtected(stage)).toBe(true);
      await apply([]);
      await stage.until('the pods are gone', () => stage.size === 0);
      expect(await isProtected(stage)).toBe(true);
      expect(await policies()).toBe(before);
    },
  );

  /** Starts a sync with Force and Replace, which Argo CD retries twice, and returns its last phase. */
  async function forceSync(name: string): Promise<string> {
    const app = application(name, '');
    const retry = { limit: 2, backoff: { duration: '2s', factor: 1 } };
    const sync = { syncOptions: ['Replace=true'], syncStrategy: { hook: { force: true } } };
    const operation = { initiatedBy: { username: 'admin' }, retry, sync };
    await tools.type(`kubectl patch application ${name} -n argocd --type=merge -p '${JSON.stringify({ operation })}'`);
    await tools.until(
      app,
      (live) => live!.operation === undefined && live!.status.operationState.operation.initiatedBy.username === 'admin',
    );
    return (await tools.live(app))!.status.operationState.phase;
  }

  test('Argo CD: a workload stays in sync under ServerSideApply, and a forced sync deletes no StatefulSet', async () => {
    const stage = await deploy('forced', byArgoCd('forced', 'ServerSideApply=true'), guarded('forced'));
    for (const name of ['forced', 'platform'])
      await tools.until(application(name, ''), (live) => live!.status.sync.status === 'Synced');
    const before = await uidsOf(stage);
    expect(await forceSync('forced')).toBe('Failed');
    expect(await uidsOf(stage)).toBe(before);
  });

  test('Argo CD: the order guard holds after a forced sync of the platform', async () => {
    const apply = byArgoCd('replaced');
    const stage = await deploy('replaced', apply, guarded('replaced'));
    expect(await forceSync('platform')).toBe('Succeeded');
    await pause(RELOAD);
    await expectHeld(stage, () => apply(withImage(guarded('replaced'))));
  });
});
