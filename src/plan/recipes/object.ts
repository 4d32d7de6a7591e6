/** Steps for a change that the API server refuses, of objects other than StatefulSets. */
import { type Stages, aroundMerge, command } from './steps';
import { admit, isAdmittedKind } from '../../admission/admit';
import type { ApiServer } from '../../admission/admitted';
import { kubectl, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { WrittenObject } from '../../manifest/objects';
import { object, text } from '../../manifest/values';
import { type Applied, hasNamespace } from '../apply';
import { resetsClass } from '../apply/bound-claims';
import { isOfSize } from '../apply/too-large';
import { webhookRefusals } from '../apply/webhooks';
import { listed } from '../consequences/rule';
import { lateMigration } from '../migrations';
import type { PlanError } from '../report';
import { ordinalsOf } from '../run';
import type { SetChange, Surroundings } from '../set-change';

/** Empty if the new object itself is invalid, because the server's message explains that. */
export function stepsForObject(refused: Applied, sets: readonly SetChange[], surroundings: Surroundings): Stages {
  const { kubernetes: server, sync } = surroundings;
  const { old, new: written, outcome, errors } = refused;
  if (outcome !== 'refused' || written === undefined) return [];
  // To delete the Job would run the migration, but beside the new pods.
  if (lateMigration(refused, surroundings.results) !== undefined) return [];
  const { kind, name } = written;
  const forManifest = stepsForManifest(written, errors);
  if (forManifest.length > 0) return [forManifest];
  const remedies = new Set(webhookRefusals(written, old).flatMap(({ rule }) => rule.instead ?? []));
  if (remedies.size > 0) return [[{ words: [...remedies].join('; ') }]];
  if (refused.madeBy !== undefined && isValid(refused, written, server)) {
    const origin = `StatefulSet ${refused.madeBy.name} has created ${name} from its claim template`;
    return [[{ words: `${origin}: write the spec of that template, with the same size or one that its class allows` }]];
  }
  if (old === undefined || refused.hasSchema || !isValid(refused, written, server)) return [];
  if (kind === 'PersistentVolumeClaim' && resetsClass(old.raw, written.raw)) {
    const look = kubectl(written, `get pvc ${shellWord(name)}`);
    return [
      [
        {
          words:
            'the cluster has filled in its default class, and storageClassName: null takes it away again:' +
            ` write the class that ${look} shows. Leaving the line out only helps a new claim`,
        },
      ],
    ];
  }
  if (kind === 'PersistentVolumeClaim') {
    return [[{ words: `write ${name} as it was; for another volume, add a claim with a new name and copy the data` }]];
  }
  if (kind === 'PersistentVolume') {
    const elsewhere = 'for another place, add a volume and a claim with new names, and copy the data';
    return [[{ words: `write ${name} as it was; ${elsewhere}` }]];
  }
  // Other kinds have no immutable fields, and a Namespace would take everything with it.
  const isReplaceable = kind === 'Service' || Object.hasOwn(MEANWHILE, kind);
  if (!isReplaceable || errors.some(({ field }) => field.startsWith('metadata.'))) return [];
  const pods = kind === 'Service' ? sets.flatMap((set) => hostNames(old, set)) : [];
  const losesNames = pods.length > 0 && isHeadless(old) && !isHeadless(written);
  const place = hasNamespace(kind) ? written : { namespace: 'default' };
  const resource = `${kind.toLowerCase()} ${shellWord(name)}`;
  const keep = `if anything uses the names ${listed(pods)}, stop here: keep clusterIP: None, and give clients that need one address a Service of their own`;
  const actor = sync.appliers.old ? '. The next sync' : ', which';
  return aroundMerge(sync.appliers, {
    namespace: place.namespace,
    resource,
    before: losesNames ? [{ words: keep }] : [],
    deletion: [command(kubectl(place, `delete ${resource}`))],
    note: `${actor} creates it again: ${meanwhile(old, losesNames ? [] : pods)}`,
    after: READ_ONCE.includes(kind) ? [{ words: 'restart the pods that read it' }] : [],
  });
}

/** For refusals that do not depend on the old object. */
export function stepsForManifest({ apiVersion }: WrittenObject, errors: readonly PlanError[]): Step[] {
  // Objects of removed API versions have been read as objects of the next version already.
  if (errors.some(isUnserved)) return [{ words: `write apiVersion: ${apiVersion}` }];
  return errors.some(isOfSize) ? [{ words: SERVER_SIDE }] : [];
}

const isHeadless = ({ raw }: WrittenObject): boolean => text(object(raw, 'spec'), 'clusterIP') === 'None';

/** Server-side apply keeps no copy of the manifest in an annotation. */
const SERVER_SIDE =
  'kubectl apply --server-side; for Argo CD, the annotation argocd.argoproj.io/sync-options: ServerSideApply=true. Flux does so anyway';

/** Whether the server does not have the API version. */
const isUnserved = ({ field, reason }: PlanError): boolean => field === 'apiVersion' && reason === 'NotFound';

/** Whether the API server would accept it as a new object. */
const isValid = ({ changesImmutable }: Applied, { kind, raw }: WrittenObject, { version, gates }: ApiServer): boolean =>
  isAdmittedKind(kind)
    ? admit(version, kind, raw, undefined, { gates }).defaulted !== undefined
    : changesImmutable === true;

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
  StorageClass: 'until then, new claims of this class get no volume; those that have one keep it',
  RoleBinding: 'until then, its subjects lack the rights',
  ClusterRoleBinding: 'until then, its subjects lack the rights',
};

/** @param pods the host names that a Service gives */
function meanwhile(old: WrittenObject, pods: readonly string[]): string {
  if (old.kind !== 'Service') return MEANWHILE[old.kind];
  const address = isHeadless(old) ? '' : ', and its address changes';
  return `until then, ${listed([old.name, ...pods])} ${pods.length === 0 ? 'does' : 'do'} not resolve${address}`;
}

/** The host names that the Service gives to the pods of the set. */
function hostNames({ name, namespace }: WrittenObject, change: SetChange): string[] {
  if (!('old' in change)) return [];
  const { old: set } = change;
  if (set.namespace !== namespace || set.manifest.object.spec.serviceName !== name) return [];
  return ordinalsOf(set).map((ordinal) => `${set.name}-${ordinal}.${name}`);
}
