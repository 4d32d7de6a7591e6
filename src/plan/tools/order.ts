/** Hooks and sync waves: a tool begins a step only once the objects of the steps before it are ready. */
import type { Appliers } from '.';
import { settingOf } from './conditions';
import { ACTOR } from './names';
import type { Applier } from '../../manifest/applier';
import type { WrittenObject } from '../../manifest/objects';
import { argoStepOf, helmStepOf, isEarlier } from '../../manifest/sync-step';

export interface Wait {
  readonly actor: string;
  /** Whether sync waves cause it, and not hooks. */
  readonly isOfWaves: boolean;
}

/** helm-controller waits by default, and helmfile only on request. */
const waitsForWorkloads = (applier: Applier): boolean =>
  applier.tool === 'Helm'
    ? ['wait', 'atomic'].some((name) => settingOf(applier, name) === true)
    : settingOf(applier, 'spec.upgrade.disableWait') !== true;

/** Present if the tool creates `needed` only once `workload` is ready. An unknown tool is taken for Argo CD. */
export function waitOf(workload: WrittenObject, needed: WrittenObject, appliers: Appliers): Wait | undefined {
  const { old, new: applier } = appliers;
  const tool = applier?.tool ?? 'Argo CD';
  if (tool === 'kubectl' || tool === 'Flux Kustomization') return undefined;
  const [first, step] = [workload, needed].map((each) =>
    tool === 'Argo CD' ? argoStepOf(each) : helmStepOf(each, old === undefined ? 'install' : 'upgrade'),
  );
  if (first === undefined || step === undefined || !isEarlier(first, step)) return undefined;
  const waits =
    tool === 'Argo CD' ||
    (first.hook === undefined ? waitsForWorkloads(applier!) : ['Job', 'Pod'].includes(workload.kind));
  return waits ? { actor: ACTOR[tool], isOfWaves: tool === 'Argo CD' && first.phase === step.phase } : undefined;
}
