/**
 * Types the steps after a refusal under each tool, with its pause and resume. Argo CD and Helm are real. Flux's
 * command line is real too, but its controllers are not: `reconcile` below applies as they would.
 */
import { join } from 'node:path';
import { type Tools, collectionOf } from './tools';
import {
  type Manifest,
  applier,
  application,
  applicationSet,
  applierOf,
  inNamespace,
  kustomization,
  merged,
  sideOf,
  yamlOf,
} from './versions';
import type { Applier } from '../../src/manifest/applier';
import { planOfUnits } from '../../src/plan';
import { detailsOf } from '../cluster-bench/trial';
import { pause } from '../nodes/processes';

const workload = (kind: string, labels: Manifest, spec: Manifest = {}): Manifest => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'db' },
  spec: {
    replicas: 1,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'example.com/db:1' }] } },
    ...spec,
  },
});

const set = (storage: string): Manifest =>
  workload(
    'StatefulSet',
    { app: 'db' },
    {
      serviceName: 'db',
      volumeClaimTemplates: [
        { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } },
      ],
    },
  );

const CHANGES = {
  set: [set('1Gi'), set('2Gi')],
  deployment: [workload('Deployment', { app: 'db' }), workload('Deployment', { app: 'db', tier: 'data' })],
};

type Side = 0 | 1;

/** A repository with one unit. */
interface Repository {
  readonly applierAt: (side: Side) => Applier;
  /** Makes the side the content of the repository. For the first side, also starts the tool. */
  readonly push: (side: Side) => Promise<unknown>;
  /** The step of a person, or of Flux's controllers, after the merge. Resolves when the tool has applied. */
  readonly follow?: () => Promise<unknown>;
  /** The objects that the steps pause. */
  readonly paused: readonly Manifest[];
}

type Setup = (tools: Tools, name: string, objectsAt: (side: Side) => Manifest[]) => Repository;

const HEALS = { spec: { syncPolicy: { automated: { selfHeal: true } } } };

const underHelmfile: Setup = (tools, name, objectsAt) => {
  const release = applierOf('Helm', name, { objects: [] });
  const sync = async (side: Side): Promise<void> => tools.helmfile(name, release, objectsAt(side));
  return {
    applierAt: () => release,
    push: async (side) => side === 0 && sync(side),
    follow: () => sync(1),
    paused: [],
  };
};

/** @param changesChild whether the merge points the Application at another revision, as a new chart version does */
const underArgoCd =
  (hasSet: boolean, changesChild: boolean): Setup =>
  (tools, name, objectsAt) => {
    const root = merged(application(`${name}-root`, join(tools.folder, `${name}-root`)), HEALS);
    const declaredAt = (side: Side): Manifest => {
      const app = merged(application(name, join(tools.folder, changesChild ? `${name}-${side}` : name)), HEALS);
      return hasSet ? applicationSet(app, [{ element: 'only' }]) : app;
    };
    const applierAt = (side: Side): Applier => {
      const declared = applier('Argo CD', declaredAt(side), { parent: applier('Argo CD', root) });
      return hasSet
        ? applier('Argo CD', { kind: 'Application', ...declaredAt(side).spec.template }, { parent: declared })
        : declared;
    };
    return {
      applierAt,
      push: async (side) => {
        await tools.commit(changesChild ? `${name}-${side}` : name, objectsAt(side));
        await tools.commit(`${name}-root`, [declaredAt(side)]);
        if (side === 0) await tools.bench.apply(yamlOf([root]));
      },
      paused: [root, application(name, '')],
    };
  };

const underFlux =
  (tool: 'Flux Kustomization' | 'Flux HelmRelease'): Setup =>
  (tools, name, objectsAt) => {
    const parent = applier('Flux Kustomization', kustomization('root', name));
    const child = { ...applierOf(tool, name, { objects: [] }), parent };
    /** Applies once the object is resumed, and sets the status for which `flux resume` waits. */
    const reconcile = async (each: Applier, objects: Manifest[]): Promise<void> => {
      const object: Manifest = each.object;
      await tools.until(object, (live) => live!.spec.suspend !== true);
      await tools.call(each.release ? 'upgrade' : 'apply', each, objects);
      const observedGeneration = (await tools.live(object))!.metadata.generation;
      const ready = {
        type: 'Ready',
        status: 'True',
        reason: 'Succeeded',
        message: '',
        observedGeneration,
        lastTransitionTime: '2026-01-01T00:00:00Z',
      };
      await tools.bench.api.replace(`${collectionOf(object)}/${object.metadata.name}/status`, {
        ...(await tools.live(object)),
        status: { observedGeneration, conditions: [ready] },
      });
    };
    return {
      applierAt: () => child,
      push: async (side) => {
        if (side === 1) return;
        await tools.bench.apply(yamlOf([parent.object]));
        await tools.call('apply', parent, [child.object]);
        await tools.call(child.release ? 'install' : 'apply', child, objectsAt(0));
      },
      follow: async () => {
        await reconcile(parent, [child.object]);
        await reconcile(child, objectsAt(1));
      },
      paused: [parent.object, child.object],
    };
  };

const SETUPS: Record<string, Setup> = {
  'helmfile': underHelmfile,
  'app-of-apps': underArgoCd(false, false),
  'changed-application': underArgoCd(false, true),
  'application-set': underArgoCd(true, false),
  'changed-application-set': underArgoCd(true, true),
  'kustomization': underFlux('Flux Kustomization'),
  'helm-release': underFlux('Flux HelmRelease'),
};

const isPaused = (live: Manifest | undefined): boolean =>
  live!.kind === 'Application' ? live!.spec.syncPolicy.automated === undefined : live!.spec.suspend === true;

/** Seconds in which a tool that is not paused undoes a deletion. */
const HEALING = 10;
/** Seconds between two commands. A person takes that long, and the tools act in between. */
const TYPING = 3;

export const RECIPES = Object.keys(SETUPS).flatMap((setup) =>
  (['set', 'deployment'] as const)
    .filter((change) => change === 'set' || !setup.includes('application'))
    .map((change) => ({ setup, change })),
);

export async function followRecipe(tools: Tools, { setup, change }: (typeof RECIPES)[number]): Promise<void> {
  const name = `${setup}-${change}`;
  const objectsAt = (side: Side): Manifest[] => inNamespace(name, [CHANGES[change][side]]);
  const [[wanted], { applierAt, push, follow, paused }] = [objectsAt(1), SETUPS[setup](tools, name, objectsAt)];
  const plan = planOfUnits([{ before: sideOf(objectsAt(0), applierAt(0)), after: sideOf(objectsAt(1), applierAt(1)) }]);
  const [instead, then] = ['instead', 'then'].map((label) =>
    detailsOf(plan)
      .find((each) => each.label === label)!
      .commands!.join(`\nsleep ${TYPING}\n`),
  );
  await tools.createNamespace(name);
  await push(0);
  await tools.until(wanted, (live) => live?.status.readyReplicas === 1);
  tools.bench.changes(name);

  await tools.type(instead);
  await pause(HEALING);
  expect(await tools.live(wanted)).toBeUndefined();
  for (const each of paused) expect(isPaused(await tools.live(each))).toBe(true);

  await push(1);
  await Promise.all([follow?.(), tools.type(then)]);
  await tools.until(wanted, (live) => live?.status.readyReplicas === 1);
  expect((await tools.live(wanted))!.spec).toMatchObject(wanted.spec);
  for (const each of paused) await tools.until(each, (live) => !isPaused(live));
  if (change === 'set') expect(tools.bench.changes(name)).toEqual([]);
}
