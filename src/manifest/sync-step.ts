/** The step in which a tool applies an object (Argo CD, "Sync Phases and Waves"; Helm, "Chart Hooks"). */
import { annotationsOf } from './metadata';
import type { WrittenObject } from './objects';

export const WAVE = 'argocd.argoproj.io/sync-wave';
export const ARGO_HOOK = 'argocd.argoproj.io/hook';
export const HELM_HOOK = 'helm.sh/hook';
const WEIGHT = 'helm.sh/hook-weight';

export interface SyncStep {
  /** Before, with, or after the objects that are not hooks. */
  readonly phase: -1 | 0 | 1;
  readonly wave: number;
  /** The annotation that sets the phase, and its value. */
  readonly hook?: readonly [annotation: string, value: string];
}

interface Phases {
  readonly [hook: string]: SyncStep['phase'];
}

const helmPhases = (event: string): Phases => ({ [`pre-${event}`]: -1, [`post-${event}`]: 1 });

const INSTALL_PHASES: Phases = { PreSync: -1, Sync: 0, PostSync: 1, ...helmPhases('install') };

/** Undefined for a hook of another event, such as a test. */
function stepOf(
  { raw }: WrittenObject,
  hookKeys: readonly string[],
  phases: Phases,
  waveKey?: string,
): SyncStep | undefined {
  const annotations = annotationsOf(raw);
  const hookKey = hookKeys.find((key) => annotations[key]);
  const weight = hookKey === HELM_HOOK ? annotations[WEIGHT] : '';
  const wave = Number.parseInt((waveKey && annotations[waveKey]) || weight, 10) || 0;
  if (hookKey === undefined) return { phase: 0, wave };
  const events = annotations[hookKey].split(',').map((name) => name.trim());
  const event = events.find((name) => Object.hasOwn(phases, name));
  return event === undefined ? undefined : { phase: phases[event], wave, hook: [hookKey, event] };
}

/** In the first installation, by Argo CD or by Helm. */
export const installStepOf = (object: WrittenObject): SyncStep | undefined =>
  stepOf(object, [ARGO_HOOK, HELM_HOOK], INSTALL_PHASES, WAVE);

/** Argo CD runs Helm's hooks of both installs and upgrades in every sync. */
export const argoStepOf = (object: WrittenObject): SyncStep | undefined =>
  stepOf(object, [ARGO_HOOK, HELM_HOOK], { ...INSTALL_PHASES, ...helmPhases('upgrade') }, WAVE);

export const helmStepOf = (object: WrittenObject, event: 'install' | 'upgrade'): SyncStep | undefined =>
  stepOf(object, [HELM_HOOK], helmPhases(event));

export const isEarlier = (first: SyncStep, second: SyncStep): boolean =>
  (first.phase - second.phase || first.wave - second.wave) < 0;
