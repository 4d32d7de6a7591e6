/** Steps for a change that the API server refuses, of objects other than StatefulSets. */
import { aroundMerge, command, type Stages } from './steps';
import { admit, isAdmittedKind } from '../../admission/admit';
import type { ApiServer } from '../../admission/admitted';
import { kubectl, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import type { WrittenObject } from '../../manifest/objects';
import { type Applied, hasNamespace } from '../apply/applied';
import { resetsClass } from '../apply/bound-claims';
import { isSizeError } from '../apply/too-large';
import { webhookRefusals } from '../apply/webhooks';
import type { Surroundings } from '../changes/surroundings';
import { lateMigration } from '../rules/database/migrations';
import type { PlanError } from '../report';
import { listed } from '../rules/details';
import { ordinalsOf } from '../controller/run';
import type { SetChange } from '../changes/set-change';

/** Empty if the new object itself is invalid, because the server's message explains that. */
export function stepsForObject(refused: Applied, sets: readonly SetChange[], surroundings: Surroundings): Stages {
  const { kubernetes: server, sync } = surroundings;
  const { before, after, outcome, errors } = refused;
  if (outcome !== 'refused' || after === undefined || refused.methodRefusal) return [];
  // To delete the Job would run the migration, but beside the new pods.
  if (lateMigration(refused, surroundings.results) !== undefined) return [];
  const { kind, name } = after;
  const forManifest = stepsForManifest(after, errors);
  if (forManifest.length > 0) return [forManifest];
  const remedies = new Set(webhookRefusals(after, before).flatMap(({ rule }) => rule.instead ?? []));
  if (remedies.size > 0) return [[{ words: [...remedies].join('; ') }]];
  if (refused.madeBy !== undefined && isValid(refused, after, server)) {
    const origin = `StatefulSet ${refused.madeBy.name} has created ${name} from its volumeClaimTemplate`;
    return [[{ words: `${origin}: write the spec of that template, with the same size or one that its class allows` }]];
  }
  if (before === undefined || refused.hasSchema || !isValid(refused, after, server)) return [];
  if (kind === 'PersistentVolumeClaim' || kind === 'PersistentVolume')
    return [[{ words: storageAdvice(before, after) }]];
  // Other kinds have no immutable fields, and a Namespace would take everything with it.
  const isReplaceable = kind === 'Service' || Object.hasOwn(MEANWHILE, kind);
  if (!isReplaceable || errors.some(({ field }) => field.startsWith('metadata.'))) return [];
  const pods = kind === 'Service' ? sets.flatMap((set) => hostNames(before, set)) : [];
  const losesNames = pods.length > 0 && isHeadless(before) && !isHeadless(after);
  const scope = hasNamespace(kind) ? after : { namespace: 'default' };
  const resource = `${kind.toLowerCase()} ${shellWord(name)}`;
  const keep =
    `if anything uses the names ${listed(pods)}, stop here: keep clusterIP:` +
    ' None, and give clients that need one address a Service of their own';
  const actor = sync.appliers.before ? '. The next sync' : ', which';
  return aroundMerge(sync.appliers, {
    namespace: scope.namespace,
    resource,
    before: losesNames ? [{ words: keep }] : [],
    deletion: [command(kubectl(scope, `delete ${resource}`))],
    note: `${actor} creates it again: ${meanwhile(before, losesNames ? [] : pods)}`,
    after: READ_ONCE.includes(kind) ? [{ words: 'restart the pods that read it' }] : [],
  });
}

/** For refusals that do not depend on the old object. */
export function stepsForManifest({ apiVersion }: WrittenObject, errors: readonly PlanError[]): Step[] {
  // Objects of removed API versions have been read as objects of the next version already.
  if (errors.some(isUnserved)) return [{ words: `write apiVersion: ${apiVersion}` }];
  return errors.some(isSizeError) ? [{ words: SERVER_SIDE }] : [];
}

const isHeadless = ({ raw }: WrittenObject): boolean => typed(raw, 'Service').spec?.clusterIP === 'None';

/** Server-side apply keeps no copy of the manifest in an annotation. */
const SERVER_SIDE =
  'kubectl apply --server-side; for Argo CD, the annotation argocd.argoproj.io/sync-options:' +
  ' ServerSideApply=true. Flux does so anyway';

/** Whether the server does not have the API version. */
const isUnserved = ({ field, reason }: PlanError): boolean => field === 'apiVersion' && reason === 'NotFound';

/** Whether the API server would accept it as a new object. */
function isValid({ changesImmutable }: Applied, { kind, raw }: WrittenObject, { version, gates }: ApiServer): boolean {
  if (isAdmittedKind(kind)) return admit(version, kind, raw, undefined, { gates }).defaulted !== undefined;
  return changesImmutable === true;
}

/** Kubelets read these only once if they are immutable, so pods have to be restarted. */
const READ_ONCE: readonly string[] = ['ConfigMap', 'Secret'];

/** Effects between the deletion of an object and its new creation. */
const MEANWHILE: { readonly [kind: string]: string } = {
  Deployment: 'until then, none of its pods runs',
  DaemonSet: 'until then, none of its pods runs',
  ReplicaSet: 'until then, none of its pods runs',
  Job: 'then it runs once more',
  Pod: 'until then, it does not run',
  ConfigMap: 'until then, no pod that needs it starts',
  Secret: 'until then, no pod that needs it starts',
  StorageClass: 'until then, new PVCs of this class get no volume; those that have one keep it',
  RoleBinding: 'until then, its subjects lack the permissions',
  ClusterRoleBinding: 'until then, its subjects lack the permissions',
};

/** @param pods the host names that a Service gives */
function meanwhile(before: WrittenObject, pods: readonly string[]): string {
  if (before.kind !== 'Service') return MEANWHILE[before.kind];
  const address = isHeadless(before) ? '' : ', and its address changes';
  return `until then, ${listed([before.name, ...pods])} ${pods.length === 0 ? 'does' : 'do'} not resolve${address}`;
}

/** The host names that the Service gives to the pods of the set. */
function hostNames({ name, namespace }: WrittenObject, change: SetChange): string[] {
  if (!('before' in change)) return [];
  const { before: set } = change;
  if (set.namespace !== namespace || set.manifest.object.spec.serviceName !== name) return [];
  return ordinalsOf(set).map((ordinal) => `${set.name}-${ordinal}.${name}`);
}

/** A claim or a volume must not be deleted to change it, because the data can go with it. */
function storageAdvice(before: WrittenObject, after: WrittenObject): string {
  const { kind, name } = after;
  if (kind === 'PersistentVolume') {
    return `write ${name} as it was; for another place, add a volume and a PVC with new names, and copy the data`;
  }
  if (!resetsClass(before.raw, after.raw)) {
    return `write ${name} as it was; for another volume, add a PVC with a new name and copy the data`;
  }
  const look = kubectl(after, `get pvc ${shellWord(name)}`);
  return (
    'the cluster has filled in its default class, and storageClassName: null takes it away again:' +
    ` write the class that ${look} shows. Leaving the line out only helps a new PVC`
  );
}
