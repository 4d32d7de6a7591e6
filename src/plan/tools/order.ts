/** Hooks and sync waves: a tool begins a step only once the objects of the steps before it are ready. */
import type { Appliers } from '.';
import { ACTOR } from './names';
import { type Applier, helmfileRelease, helmReleaseSpec } from '../../manifest/applier';
import type { WrittenObject } from '../../manifest/objects';
import { argoStepOf, helmStepOf, isEarlier } from '../../manifest/sync-step';

export interface Wait {
  readonly actor: string;
  /** Whether sync waves cause it, and not hooks. */
  readonly isOfWaves: boolean;
}

/** helm-controller waits by default, and helmfile only on request. */
function waitsForWorkloads(applier: Applier): boolean {
  if (applier.tool !== 'Helm') return !helmReleaseSpec(applier).upgrade?.disableWait;
  const { wait = false, atomic = false } = helmfileRelease(applier);
  return wait || atomic;
}

/** Present if the tool creates `needed` only once `workload` is ready. An unknown tool is taken for Argo CD. */
export function waitOf(workload: WrittenObject, needed: WrittenObject, appliers: Appliers): Wait | undefined {
  const tool = appliers.after?.tool ?? 'Argo CD';
  if (tool === 'kubectl' || tool === 'Flux Kustomization') return undefined;
  const helmEvent = appliers.before === undefined ? 'install' : 'upgrade';
  const stepOf = (object: WrittenObject) => (tool === 'Argo CD' ? argoStepOf(object) : helmStepOf(object, helmEvent));
  const workloadStep = stepOf(workload);
  const neededStep = stepOf(needed);
  if (workloadStep === undefined || neededStep === undefined || !isEarlier(workloadStep, neededStep)) return undefined;
  if (tool === 'Argo CD') return { actor: ACTOR[tool], isOfWaves: workloadStep.phase === neededStep.phase };
  const waits = workloadStep.hook ? ['Job', 'Pod'].includes(workload.kind) : waitsForWorkloads(appliers.after!);
  return waits ? { actor: ACTOR[tool], isOfWaves: false } : undefined;
}
