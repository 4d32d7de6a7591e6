/** The details that say which tool deletes or keeps an object, and how to keep it. */
import { detail, detailIf } from './rule';
import { CLUSTER, kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { WrittenObject } from '../../manifest/objects';
import { isOwn } from '../../manifest/registered';
import { type Applied, hasNamespace } from '../apply';
import { recipe } from '../recipes/steps';
import type { Consequence, Detail } from '../report';
import type { Recreation } from '../tools';
import type { Deletion, Stay } from '../tools/fate';

const ANY_TOOL = 'a tool that prunes (Argo CD, Flux, Helm)';

/** Empty if the tool is not known. */
export const causeOf = ({ cause }: Deletion): Detail[] => detailIf(cause !== undefined, 'sync', cause!);

/** @param rest such as ` with its pods` */
export const deletesIt = ({ cause }: Deletion, rest: string): string =>
  cause === undefined ? `${ANY_TOOL} deletes it${rest}` : `it is deleted${rest}`;

/** For an object that runs. */
export const stopsIt = (deletion: Deletion, rest: string): string =>
  `${deletion.cause === undefined ? 'kubectl apply leaves it running; ' : ''}${deletesIt(deletion, rest)}`;

/** @param loss such as `data is deleted with its data` */
export const lossBy = ({ cause }: Deletion, loss: string): string =>
  cause === undefined ? `${loss} by ${ANY_TOOL}` : loss;

/**
 * The row of an object that leaves the manifests, and not the cluster. If that is not certain, its data are at risk.
 *
 * @param effect such as `it runs on`
 * @param hasData whether data would be deleted with it
 */
export const kept = ({ because, unless }: Stay, effect: string, hasData: boolean): Consequence => ({
  rule: unless !== undefined && hasData ? 'data-loss' : 'removed',
  headline: 'REMOVED',
  fails: false,
  details: [detail('effect', `${effect}: ${because}`), ...detailIf(unless !== undefined, 'but', unless!)],
});

function annotation(written: WrittenObject, mark: string): string {
  const { apiVersion, kind, name } = written;
  const resource = isOwn(written) ? kind.toLowerCase() : `${kind.toLowerCase()}.${apiVersion.split('/')[0]}`;
  const place = hasNamespace(kind) && kind !== 'CustomResourceDefinition' ? written : CLUSTER;
  return kubectl(place, ['annotate', resource, name, mark, '--overwrite']);
}

/** The ways to keep these objects. Each is enough by itself. */
export function keeping({ advice, annotate }: Deletion, objects: readonly WrittenObject[]): Detail[] {
  const ways: Step[][] = advice.map((words) => [{ words }]);
  if (annotate !== undefined) {
    ways.push([
      ...objects.map((each) => ({ commands: [annotation(each, annotate)] })),
      { words: 'merge: Helm reads the annotation on the live object, so one that comes with this upgrade is too late' },
    ]);
  }
  return ways.map((steps, at) => recipe(at === 0 ? 'to keep' : 'or', steps));
}

/** A mark of a claim does not keep it if its Namespace is deleted. */
export const keepingNamespace = (deletion: Deletion, namespace: WrittenObject): Detail[] => [
  detail('instead', 'to keep them, leave the Namespace in the manifests'),
  ...(deletion.cause === undefined ? [] : keeping(deletion, [namespace])).map((each) => ({
    ...each,
    label: 'or',
    lines: each.commands ? each.lines : [`for the Namespace: ${each.lines[0]}`],
  })),
];

/** A tool that forces an update deletes the object also if the new one is invalid in itself. */
export const again = ({ outcome, changesImmutable }: Applied): string =>
  outcome === 'refused' && !changesImmutable ? 'cannot create it again as it is written' : 'creates it again';

/** @param effect such as `deletes it, and creates it again` */
export const recreationText = (recreation: Recreation, effect: string): string =>
  recreation.kind === 'forced'
    ? `${recreation.actor} ${effect} (${recreation.reason})`
    : `${recreation.cause}. That ${effect}`;

/** The label `first` moves the advice to the start of the steps of a refusal (recipes/steps.ts). */
export const againstRecreation = (recreation: Recreation, written: WrittenObject): Detail[] =>
  recreation.kind === 'forced' ? [detail('first', recreation.advice)] : keeping(recreation, [written]);
