/** Makes the changes of trials.ts, and some across units, with the real tools. */
import { join } from 'node:path';
import type { Tools } from './tools';
import {
  type Call,
  KEEP,
  type Result,
  type Trial,
  claim,
  definition,
  namespaceOf,
  objectsOf,
  predicted,
} from './trials';
import { type Manifest, applierOf, inNamespace, merged, sideOf, yamlOf } from './versions';
import { type Plan, planOfUnits } from '../../src/plan';
import { planText } from '../../src/report/plan/text';
import { detailsOf } from '../cluster-bench/trial';
import { pause } from '../nodes/processes';
import { DELETED_WITH_DATA, pattern } from '../messages';

/** Deploys one side of a trial, and returns once the tool has finished. */
type Deploy = (tools: Tools, trial: Trial, side: 'old' | 'new') => Promise<unknown>;

/** A tool may fail because the API server refuses an object, and for no other reason. */
function unlessRefused(error: Error): void {
  if (!/is invalid|Invalid value|invalid ownership metadata/.test(error.message)) throw error;
}

const byKubectl: Deploy = async (tools, trial, side) => tools.bench.apply(yamlOf(objectsOf(trial, side)));

const byHelmfile: Deploy = async (tools, trial, side) => {
  const [version, namespace] = [trial[side], namespaceOf(trial)];
  const applier = version && applierOf('Helm', namespace, version);
  await tools.helmfile(namespace, applier, version ? objectsOf(trial, side) : []).catch(unlessRefused);
};

const byFlux: Deploy = async (tools, trial, side) => {
  const [old, now] = [trial.old, trial.new].map((each) => each && applierOf(trial.tool, namespaceOf(trial), each));
  const [before, after] = [objectsOf(trial, 'old'), now ? objectsOf(trial, 'new') : []];
  const isRelease = old!.release !== undefined;
  if (side === 'old') {
    // Flux does not create an object that it is told to ignore.
    if (trial.name.endsWith('not-reconciled'))
      await tools.bench.apply(yamlOf([merged(before[0], { metadata: { labels: ownerLabels(trial) } })]));
    return tools.call(isRelease ? 'install' : 'apply', old!, before);
  }
  const usual: Call[] = now ? (isRelease ? ['upgrade'] : ['apply', 'prune']) : [isRelease ? 'uninstall' : 'finalize'];
  const dropped = before.filter(({ metadata }) => !after.some((each) => each.metadata.name === metadata.name));
  let applier = old!;
  for (const call of trial.calls ?? usual) {
    if (call !== 'uninstall') applier = now ?? applier;
    const failed = await tools.call(call, applier, ['prune', 'finalize'].includes(call) ? dropped : after).then(
      () => false,
      (error) => unlessRefused(error) ?? true,
    );
    if (failed && !isRelease) break;
  }
  return undefined;
};

const ownerLabels = (trial: Trial): Manifest => ({
  'kustomize.toolkit.fluxcd.io/name': 'app',
  'kustomize.toolkit.fluxcd.io/namespace': namespaceOf(trial),
});

const byArgoCd: Deploy = async (tools, trial, side) => {
  const name = namespaceOf(trial);
  const { object, parent } = applierOf(trial.tool, name, trial[side] ?? trial.old, join(tools.folder, name));
  const application = merged(object, { metadata: { namespace: 'argocd' } });
  const declared: Manifest = parent?.object ?? object;
  if (trial[side] !== undefined) {
    const commit = await tools.commit(name, objectsOf(trial, side));
    await tools.bench.apply(yamlOf([side === 'old' ? declared : merged(declared, REFRESH)]));
    return tools.synced(application, commit);
  }
  if (parent === undefined || trial.removesSet) {
    await tools.type('kubectl delete --wait=false -f -', yamlOf([declared]));
  } else {
    // The controller creates before it deletes. Its second change of the list shows that the first has been handled.
    for (const other of [`${name}-second`, `${name}-third`]) {
      const template = { metadata: { name: other }, spec: { syncPolicy: null } };
      await tools.bench.apply(yamlOf([merged(declared, { spec: { template } })]));
      await tools.until(merged(application, { metadata: { name: other } }), (live) => live !== undefined);
    }
  }
  return tools.until(
    application,
    (live) => live === undefined || (!live.metadata.deletionTimestamp && !trial.removesSet),
  );
};

const REFRESH = { metadata: { annotations: { 'argocd.argoproj.io/refresh': 'normal' } } };

const DEPLOY: Record<Trial['tool'], Deploy> = {
  'kubectl': byKubectl,
  'Helm': byHelmfile,
  'Flux HelmRelease': byFlux,
  'Flux Kustomization': byFlux,
  'Argo CD': byArgoCd,
  'ApplicationSet': byArgoCd,
};

function resultOf(before: Manifest, after: Manifest | undefined): Result {
  if (after === undefined || after.metadata.deletionTimestamp !== undefined) return 'deleted';
  if (after.metadata.uid !== before.metadata.uid) return 'recreated';
  return after.metadata.labels?.version === 'new' ? 'updated' : 'as it was';
}

const exists = (live: Manifest | undefined): boolean =>
  live !== undefined &&
  (live.kind !== 'PersistentVolumeClaim' || live.status.phase === 'Bound') &&
  live.status?.phase !== 'Pending';

export async function runTrial(tools: Tools, trial: Trial): Promise<void> {
  const namespace = namespaceOf(trial);
  const watched = objectsOf(trial, 'old').slice(0, 1 + (trial.others?.length ?? 0));
  const look = async (): Promise<(Manifest | undefined)[]> => Promise.all(watched.map((each) => tools.live(each)));
  await tools.createNamespace(namespace);
  await DEPLOY[trial.tool](tools, trial, 'old');
  for (const each of watched) await tools.until(each, exists);
  if (trial.prepare !== undefined) await tools.type(`${trial.prepare} -n ${namespace}`);
  const before = await look();
  await DEPLOY[trial.tool](tools, trial, 'new');
  const results = (await look()).map((after, at) => resultOf(before[at]!, after));
  expect(results).toEqual([predicted(trial), ...(trial.others ?? [])]);
}

/** Installs a release with these objects, and returns the plan of an upgrade that drops them. */
async function dropping(
  tools: Tools,
  name: string,
  objects: Manifest[],
  untouched: Manifest[] = [],
): Promise<{ plan: Plan; upgrade: () => Promise<void> }> {
  const applier = applierOf('Helm', name, { objects });
  const others = Object.values(sideOf(untouched).manifests).flat();
  await tools.createNamespace(name);
  await tools.helmfile(name, applier, objects);
  return {
    plan: planOfUnits([{ before: sideOf(objects, applier), after: sideOf([], applier) }], {
      untouched: (kind) => others.filter((each) => each.kind === kind),
    }),
    upgrade: () => tools.helmfile(name, applier, []),
  };
}

export async function annotateClaim(tools: Tools): Promise<void> {
  const objects = inNamespace('annotate', [claim()]);
  const { plan, upgrade } = await dropping(tools, 'annotate', objects);
  await tools.type(
    detailsOf(plan)
      .flatMap(({ commands = [] }) => commands)
      .join('\n'),
  );
  const before = await tools.live(objects[0]);
  await upgrade();
  expect(resultOf(before!, await tools.live(objects[0]))).toBe('as it was');
}

export async function dropNamespace(tools: Tools): Promise<void> {
  const [other] = inNamespace('doomed', [claim(KEEP)]);
  const { plan, upgrade } = await dropping(
    tools,
    'namespaces',
    [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'doomed' } }],
    [other],
  );
  await tools.bench.apply(yamlOf([other]));
  await upgrade();
  await tools.until(other, (live) => live === undefined);
  expect(planText(plan)).toMatch(pattern`^DATA LOSS Namespace doomed.*PVC data ${DELETED_WITH_DATA}`);
}

export async function dropDefinition(tools: Tools): Promise<void> {
  const [cluster] = inNamespace('definitions', [
    {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      metadata: { name: 'db' },
      spec: { instances: 1, storage: { size: '1Gi' } },
    },
  ]);
  const { plan, upgrade } = await dropping(
    tools,
    'definitions',
    [definition('postgresql.cnpg.io', 'Cluster')],
    [cluster],
  );
  await tools.type(
    'kubectl wait crd clusters.postgresql.cnpg.io --for=condition=Established; kubectl apply -f -',
    yamlOf([cluster]),
  );
  // The operator does not run, so the test creates its claim.
  const { uid } = (await tools.live(cluster))!.metadata;
  const ownerReferences = [{ apiVersion: cluster.apiVersion, kind: 'Cluster', name: 'db', uid }];
  const [owned] = inNamespace('definitions', [claim({ name: 'db-1', ownerReferences })]);
  await tools.bench.apply(yamlOf([owned]));
  // The garbage collector looks for new kinds every 30 seconds.
  await pause(45);
  await upgrade();
  await tools.until(owned, (live) => live === undefined);
  expect(planText(plan)).toMatch(/^DATA LOSS CustomResourceDefinition[^]*Cluster db: its PVC.*db-1/);
}
