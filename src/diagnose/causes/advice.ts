/** Steps that many causes share, each with its cost for the user. */
import type { ExistingPod, PodContext, Remedy } from './cause';
import { CLUSTER, kubectl, namespaceOption, patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { engineOf } from '../../images';
import { volumeSpec } from '../../manifest/claims';
import type { Runbook, Sentence } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf, objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { containersInStartOrder, podSpec, setSpec } from '../../manifest/workloads';
import type { Refusal } from '../../refusals/refusal';
import type { LiveContainer } from '../live/pod';
import { findContainer, isReady, ofImage } from '../live/pod';
import type { Workload } from '../live/workload';
import { ROLLING_KINDS, targetOf } from '../live/workload';

/** A command that only reads. */
export const readOnlyStep = (command: string): Step => ({ commands: [command], cost: 'changes nothing' });

export function logStep({ workload, name }: PodContext, container: LiveContainer, isPrevious = false): Step {
  const which = container.name === '' ? ['--all-containers', '--ignore-errors'] : ['-c', container.name];
  return readOnlyStep(kubectl(workload, ['logs', name, ...which, ...(isPrevious ? ['--previous'] : [])]));
}

export function refusalSteps({ steps }: Refusal, namespace: string): Step[] {
  const prefix = `kubectl${namespaceOption({ namespace })} `;
  return steps.map(({ text: words, command }) =>
    command === undefined ? { words } : { first: words, commands: [command.replaceAll('kubectl ', () => prefix)] },
  );
}

/** A repair in words, outside of the template. */
export const manualRemedy = (missing: Sentence): Remedy => ({ steps: [{ words: missing }], changes: 'cause' });

/** In the place of a remedy. A guess could make it worse. */
export const NOT_KNOWN = 'diagnose does not know this message, and so has no repair for it';

/** A list of names that stays short. */
export const namesText = (names: readonly string[]): string =>
  names.length <= 5 ? names.join(', ') : `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`;

export interface TemplateChange {
  /** Such as `a higher memory limit for server`. Printed if there is no command, or if it must not be used. */
  readonly words: Sentence;
  /** The arguments of kubectl, for a workload such as `statefulset/db`. */
  readonly command?: (target: string) => readonly string[];
  /** The effect of the command, and the guess behind it. */
  readonly cost?: Sentence;
  /** The container that the command changes. The template lacks it if a webhook injects it. */
  readonly container?: string;
}

export function templateChange(workload: Workload, { words, command, cost, container }: TemplateChange): Remedy {
  const { template, operator, kind, isSketch } = workload;
  const isInjected = template !== undefined && container !== undefined && !findContainer(template, container);
  const hasCommand = command && !operator && !isSketch && !isInjected && ROLLING_KINDS.includes(kind);
  const step: Step = hasCommand
    ? {
        commands: [kubectl(workload, command(targetOf(workload)))],
        cost: [cost ?? [], restartsText(workload)].flat().join('; '),
      }
    : { words: inWords(workload, isInjected ? `${words}, which a webhook injects` : words) };
  return { steps: [step], changes: 'template' };
}

/** A change of the spec in words, with the place where it lasts. */
export function inWords({ operator, kind, name, namespace, isSketch }: Workload, words: Sentence): Sentence {
  if (operator !== undefined) {
    const edit = operator.resource === undefined ? '' : `: ${kubectl({ namespace }, ['edit', operator.resource])}`;
    return `${words}, in ${operator.title}${edit}`;
  }
  return isSketch || ROLLING_KINDS.includes(kind) ? words : `${words}; then create the ${kind} ${name} again`;
}

/** The arguments for a strategic merge patch of the pod template. */
export const templatePatch =
  (spec: object) =>
  (target: string): string[] => ['patch', target, '-p', JSON.stringify({ spec: { template: { spec } } })];

export function containerPatch({ pod }: ExistingPod, { name }: LiveContainer, fields: object) {
  const isInit = (podSpec(pod).initContainers ?? []).some((container) => container.name === name);
  return templatePatch({ [isInit ? 'initContainers' : 'containers']: [{ name, ...fields }] });
}

/** The effect of a new template on the pods that are ready. */
export const restartsText = perObject((workload: Workload): Sentence => {
  if (setSpec(workload.object).updateStrategy?.type === 'OnDelete') {
    return 'other pods keep their template';
  }
  if (workload.object === undefined) return 'the other pods are replaced too';
  const ready = workload.pods.filter(isReady).map(objectName);
  if (ready.length === 0) return 'no ready pod is restarted';
  const lock = manualUnlock(workload);
  return `the rollout then restarts ${namesText(ready)}${lock === undefined ? '' : `, after which ${lock.effect}`}`;
});

/** The manual step that the workload's server needs after every start, if there is one. */
export function manualUnlock({ template, pods }: Workload): Runbook | undefined {
  const spec = template ?? podSpec(pods[0]);
  const engine = containersInStartOrder(spec)
    .map((container) => engineOf(ofImage(container.image ?? '')))
    .find((each) => each?.startsLocked);
  return engine?.byHand?.unless?.test(JSON.stringify(spec)) === true ? undefined : engine?.byHand;
}

export const podDeletion = ({ namespace, isSketch }: Workload, name: string, cost: Sentence): Step =>
  isSketch
    ? { words: `then delete ${name}, if it keeps the old template` }
    : { commands: [kubectl({ namespace }, ['delete', 'pod', name])], cost };

/** Ends an alternative in words that changes the template. */
export const thenDelete = ({ workload, name }: PodContext): string =>
  workload.kind === 'StatefulSet' ? `, and then delete ${name}` : '';

/** Waits until so many pods of a set are ready. */
export function waitFor({ name, namespace, object: set = {} }: Workload, count: number): Step {
  const field = (setSpec(set).minReadySeconds ?? 0) > 0 ? 'availableReplicas' : 'readyReplicas';
  const until = `--for=jsonpath={.status.${field}}=${count}`;
  return { commands: [kubectl({ namespace }, ['wait', `statefulset/${name}`, until, '--timeout=10m'])] };
}

/** Any change of a set makes its controller look at it again, so an annotation is enough. */
export function wakeUp({ name, namespace, object: set = {} }: Workload): Step {
  const touched = `touched=${annotationsOf(set).touched === '1' ? 2 : 1}`;
  return {
    commands: [kubectl({ namespace }, ['annotate', 'statefulset', name, touched, '--overwrite'])],
    cost: 'makes the controller try again now; restarts nothing',
  };
}

/** After a refusal, a controller waits for up to 1000 s (client-go, DefaultTypedControllerRateLimiter). */
export function withRetry({ workload }: PodContext, remedy: Remedy): Remedy {
  const mayWake = workload.kind === 'StatefulSet' && workload.template !== undefined && workload.operator === undefined;
  return mayWake ? { ...remedy, steps: [...remedy.steps, wakeUp(workload)] } : remedy;
}

/** Makes a volume outlive its claim. No step if it does already. */
export function retainSteps(name: string, volume: JsonObject | undefined): Step[] {
  if (volumeSpec(volume ?? {}).persistentVolumeReclaimPolicy === 'Retain') return [];
  const spec = { persistentVolumeReclaimPolicy: 'Retain' };
  return [{ commands: [patched(CLUSTER, 'pv', name, { spec })], cost: 'keeps the disk when its PVC goes' }];
}

/** A volume is bound to a new claim of the old name if its claimRef has no uid (pv_controller.go:syncVolume). */
export const rebindStep = (volume: string): Step => ({
  commands: [patched(CLUSTER, 'pv', volume, { spec: { claimRef: { uid: null, resourceVersion: null } } })],
  cost: 'the volume goes to the new PVC of the same name, with its data',
});

/** Warns of a tool that would revert a manual change of the spec. */
export function revertWarnings({ object, pods, name, operator }: Workload): Sentence[] {
  if (operator !== undefined) return [`the operator of ${operator.title} writes ${name}, and reverts changes of it`];
  const marked = object ?? pods[0] ?? {};
  const marks = [...Object.keys(labelsOf(marked)), ...Object.keys(annotationsOf(marked))];
  const reapplies = (tool: string): Sentence[] => [`${tool} applies ${name} again: make the change in git too`];
  if (marks.some((mark) => mark.startsWith('argocd.argoproj.io/'))) return reapplies('Argo CD');
  if (marks.some((mark) => mark.includes('.toolkit.fluxcd.io/'))) return reapplies('Flux');
  const release = annotationsOf(marked)['meta.helm.sh/release-name'] ?? '';
  return release === '' ? [] : [`the next upgrade of the Helm release ${release} reverts this: change its values too`];
}
