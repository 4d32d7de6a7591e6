/** Edits of a manifest as advice. Each is applied to the model of the cluster first, by the method of the tool. */
import { kubectl } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { Sentence } from '../../manifest/diagnostic';
import { fieldAt, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { isKind } from '../../manifest/registered';
import { declaredReplicas } from '../../manifest/workloads';
import { type Applied, latestOf, type MethodRefusal } from '../apply/applied';
import { DUPLICATE_KEY } from '../apply/server-side';
import type { Surroundings } from '../changes/surroundings';
import type { Detail, PlanError } from '../report';
import { detail } from '../rules/details';
import { command, recipe } from './steps';

interface ManifestEdit {
  readonly words: Sentence;
  /** The fields of the spec that it replaces. */
  readonly spec: JsonObject;
}

const STOP_OLD_PODS_FIRST: readonly ManifestEdit[] = [
  { words: 'write strategy: {type: Recreate}', spec: { strategy: { type: 'Recreate' } } },
  {
    words:
      'write strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}, which a server-side apply accepts,' +
      ' unlike type: Recreate',
    spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } },
  },
];

/** The first edit that the API server accepts, under each method that the tool may use. */
function firstAccepted(edits: readonly ManifestEdit[], applied: Applied, surroundings: Surroundings) {
  const { raw } = latestOf(applied);
  return edits.find(({ spec }) => {
    const answer = surroundings.tryManifest(applied, { ...raw, spec: { ...objectOrEmpty(raw.spec), ...spec } });
    return answer.outcome !== 'refused' && answer.methodRefusal === undefined;
  });
}

/** For a Deployment with one replica. Empty if no such edit can be applied. */
export function stopOldPodFirst(deployment: Applied, surroundings: Surroundings): Detail[] {
  const edit = firstAccepted(STOP_OLD_PODS_FIRST, deployment, surroundings);
  return edit === undefined ? [] : [detail('instead', edit.words)];
}

export function adviceForMethod(applied: Applied, refusal: MethodRefusal, surroundings: Surroundings): Detail[] {
  const { sending, errors } = refusal;
  if (sending.advice !== undefined) return [detail('instead', sending.advice)];
  if (errors.some(({ reason }) => reason === DUPLICATE_KEY)) return [detail('instead', 'write each entry once')];
  const forStrategy = adviceForStrategy(applied, errors, surroundings);
  if (forStrategy.length > 0) return forStrategy;
  return [
    detail('instead', 'apply it once with kubectl apply, on the client side, which removes the fields that remain'),
  ];
}

/** Empty unless the `rollingUpdate` that the live object has by default is the only obstacle to a new strategy. */
export function adviceForStrategy(
  applied: Applied,
  errors: readonly PlanError[],
  surroundings: Surroundings,
): Detail[] {
  const patch = strategyPatch(applied, errors);
  if (patch === undefined) return [];
  const steps = [
    command(patch),
    { words: 'merge: the patch removes the default rollingUpdate, which no manifest owns' },
  ];
  const isSinglePod = isKind(latestOf(applied), 'Deployment') && declaredReplicas(applied.requested) === 1;
  const edits = isSinglePod ? stopOldPodFirst(applied, surroundings) : [];
  return [...edits, recipe(edits.length > 0 ? 'or' : 'instead', steps)];
}

/** The command that gives the live object the new strategy. */
function strategyPatch(applied: Applied, errors: readonly PlanError[]): string | undefined {
  const object = latestOf(applied);
  const name = object.kind === 'Deployment' ? 'strategy' : 'updateStrategy';
  if (errors.some(({ field }) => field !== `spec.${name}.rollingUpdate`)) return undefined;
  const { type, rollingUpdate } = typed(fieldAt(object.raw, ['spec', name]), 'DeploymentStrategy');
  if (rollingUpdate !== undefined) return undefined;
  const patch = JSON.stringify({ spec: { [name]: { type, rollingUpdate: null } } });
  return kubectl(object, ['patch', object.kind.toLowerCase(), object.name, '--patch', patch]);
}
