/** The details that say which tool deletes or keeps an object, and how to keep it. */
import { CLUSTER, kubectl } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import type { WrittenObject } from '../../../manifest/objects';
import { isOwn } from '../../../manifest/registered';
import { type Applied, hasNamespace } from '../../apply/applied';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, unlessDeleted } from '../details';
import type { Recreation } from '../../tools';
import type { Deletion, Stay } from '../../tools/fate';

const ANY_TOOL = 'a tool that prunes (Argo CD, Flux, Helm)';

/** Empty if the tool is not known. */
export const deletionCause = ({ cause }: Deletion): Detail[] => detailIf(cause !== undefined, 'sync', cause!);

interface DeletedObject {
  /** Continues "it is deleted", such as ` with its pods`. */
  readonly suffix: string;
  /** Whether it has pods, which go on if no tool prunes. */
  readonly isRunning?: boolean;
}

/** Says that an object is deleted, and by which tool. */
export function deletionDetails({ cause }: Deletion, { suffix, isRunning }: DeletedObject): Detail[] {
  if (cause !== undefined) return [detail('effect', `it is deleted${suffix}`), detail('sync', cause)];
  const withoutPruning = isRunning ? 'kubectl apply leaves it running; ' : '';
  return [detail('effect', `${withoutPruning}${ANY_TOOL} deletes it${suffix}`)];
}

/** @param loss such as `data is deleted with its data` */
export const lossBy = ({ cause }: Deletion, loss: string): string =>
  cause === undefined ? `${loss} by ${ANY_TOOL}` : loss;

interface KeptObject {
  /** Such as `it runs on`. */
  readonly effect: string;
  /** Whether data would be deleted with it. */
  readonly hasData: boolean;
}

/** The row of an object that leaves the manifests, and not the cluster. If that is uncertain, its data are at risk. */
export const keptObject = ({ because, unless }: Stay, { effect, hasData }: KeptObject): Consequence => ({
  rule: unless !== undefined && hasData ? 'data-loss' : 'removed',
  headline: 'REMOVED',
  fails: false,
  details: [
    unlessDeleted(detail('effect', `${effect}: ${because}`), 'it is deleted'),
    ...(unless === undefined ? [] : [unlessDeleted(detail('but', unless))]),
  ],
});

function annotateCommand(object: WrittenObject, mark: string): string {
  const { apiVersion, kind, name } = object;
  const resource = isOwn(object) ? kind.toLowerCase() : `${kind.toLowerCase()}.${apiVersion.split('/')[0]}`;
  const scope = hasNamespace(kind) && kind !== 'CustomResourceDefinition' ? object : CLUSTER;
  return kubectl(scope, ['annotate', resource, name, mark, '--overwrite']);
}

/** The ways to keep these objects. Each is enough by itself. */
export function waysToKeep({ advice, annotate }: Deletion, objects: readonly WrittenObject[]): Detail[] {
  const ways: Step[][] = advice.map((words) => [{ words }]);
  if (annotate !== undefined) {
    ways.push([
      ...objects.map((object) => ({ commands: [annotateCommand(object, annotate)] })),
      { words: 'merge: Helm reads the annotation on the live object, so one that comes with this upgrade is too late' },
    ]);
  }
  return ways.map((steps, at) => recipe(at === 0 ? 'to keep' : 'or', steps));
}

/** A mark of a claim does not keep it if its Namespace is deleted. */
export function waysToKeepNamespace(deletion: Deletion, namespace: WrittenObject): Detail[] {
  const details = [detail('instead', 'to keep them, leave the Namespace in the manifests')];
  if (deletion.cause === undefined) return details;
  for (const way of waysToKeep(deletion, [namespace])) {
    const lines = way.commands ? way.lines : [`for the Namespace: ${way.lines[0]}`];
    details.push({ ...way, label: 'or', lines });
  }
  return details;
}

/** A tool that forces an update deletes the object also if the new one is invalid in itself. */
export const creationText = ({ outcome, changesImmutable }: Applied): string =>
  outcome === 'refused' && !changesImmutable ? 'cannot create it again as it is written' : 'creates it again';

/** @param effect such as `deletes it, and creates it again` */
export function recreationText(recreation: Recreation, effect: string): string {
  if (recreation.kind === 'forced') return `${recreation.actor} ${effect} (${recreation.reason})`;
  return `${recreation.cause}. That ${effect}`;
}

/** The label `first` moves the advice to the start of the steps of a refusal (recipes/steps.ts). */
export const againstRecreation = (recreation: Recreation, object: WrittenObject): Detail[] =>
  recreation.kind === 'forced' ? [detail('first', recreation.advice)] : waysToKeep(recreation, [object]);
