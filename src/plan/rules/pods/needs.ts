/** Objects and keys that the pods of any workload need, and that are missing or come too late. */
import { isPlaceholder } from '../../../admission/placeholder';
import { typed } from '../../../manifest/api/typed';
import type { PodSpec, PodTemplateSpec } from '../../../manifest/api/types';
import { unique } from '../../../manifest/grouped';
import { allStrings } from '../../../manifest/json';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { claimNames } from '../../../manifest/workloads';
import { valuesOf } from '../../../subject/names/configs';
import { type Applied, latestOf } from '../../apply/applied';
import { CUSTOM, findResult, resultsOfKinds } from '../../apply/neighbours';
import { configReferences, type Reference } from '../../changes/configs';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence } from '../../report';
import { waitOf } from '../../tools/order';
import { detail, detailIf, listed, warning } from '../details';

/** The pod templates of a workload. */
export interface Templates {
  readonly namespace: string;
  /** Absent for a new workload. */
  readonly before?: PodTemplateSpec;
  readonly after: PodTemplateSpec;
  /** Whether the change itself creates pods. */
  readonly starts: boolean;
}

export const templateSpec = (template: PodTemplateSpec | undefined): PodSpec => template?.spec ?? { containers: [] };

const referencesOf = (template: PodTemplateSpec | undefined): Reference[] => configReferences(templateSpec(template));

/** Kubernetes and OpenShift publish these ConfigMaps in each namespace. */
const isPublished = ({ kind, name }: Reference): boolean =>
  kind === 'ConfigMap' && ['kube-root-ca.crt', 'openshift-service-ca.crt'].includes(name);

/** The objects without which no pod starts. A controller makes the default ServiceAccount. */
function neededBy(template: PodTemplateSpec): Pick<WrittenObject, 'kind' | 'name'>[] {
  const configs = referencesOf(template).filter((reference) => !reference.isOptional && !isPublished(reference));
  const account = template.spec?.serviceAccountName || template.spec?.serviceAccount || 'default';
  return account === 'default' ? configs : [...configs, { kind: 'ServiceAccount', name: account }];
}

export function neededWithClaims(template: PodTemplateSpec): Pick<WrittenObject, 'kind' | 'name'>[] {
  const claims = claimNames(templateSpec(template)).map((name) => ({ kind: 'PersistentVolumeClaim', name }));
  return [...neededBy(template), ...claims];
}

/**
 * New pods name an object that no unit has, although the manifests have others that the old pods name. It is a wrong
 * name, a forgotten file, or an object that somebody has created by hand.
 */
export function unknownObjects(
  { namespace, before, after }: Templates,
  { live, results }: Surroundings,
): Consequence | undefined {
  if (before === undefined) return undefined;
  const oldNeeds = neededWithClaims(before);
  const oldTitles = new Set(oldNeeds.map(kindAndName));
  const unknown = neededWithClaims(after).filter(({ kind, name }) => {
    if (oldTitles.has(kindAndName({ kind, name })) || isPlaceholder(name)) return false;
    if (live.after.sourcesOf(kind, namespace, name).length > 0 || mayBeCreated(results, namespace, name)) return false;
    return oldNeeds.some((need) => need.kind === kind && live.before.sourcesOf(kind, namespace, need.name).length > 0);
  });
  if (unknown.length === 0) return undefined;
  return warning('missing-configuration', [
    detail(
      'missing',
      `the new pods need ${listed(unique(unknown.map(kindAndName)))}, which no manifest that was read has`,
    ),
    detail('first', 'check the name, and that the cluster has it'),
  ]);
}

/** An operator may create what its resource names, and a pod what its Role names, as for a generated password. */
const mayBeCreated = (results: readonly Applied[], namespace: string, name: string): boolean =>
  resultsOfKinds(results, namespace, [CUSTOM, 'Role']).some(({ after }) => allStrings(after?.raw).includes(name));

/** Objects and keys without which no pod starts, and that the change removes or newly asks for. */
export function missingConfiguration(templates: Templates, surroundings: Surroundings): Consequence | undefined {
  const { namespace, after: template } = templates;
  const gone = neededBy(template)
    .filter(({ kind, name }) => isGone(surroundings, kind, namespace, name))
    .map(({ kind, name }) => `${kind} ${name}`);
  const keys = referencesOf(template)
    .filter(({ isOptional }) => !isOptional)
    .flatMap((reference) => missingKeys(reference, templates, surroundings));
  if (gone.length + keys.length === 0) return undefined;
  return {
    rule: 'missing-configuration',
    headline: 'BREAKS',
    fails: true,
    details: [
      ...detailIf(gone.length > 0, 'missing', `${listed([...new Set(gone)])}: once it is pruned, no pod starts again`),
      ...detailIf(keys.length > 0, 'missing', `${listed([...new Set(keys)])}: no pod starts without this key`),
    ],
  };
}

function isGone({ results, pruned, live }: Surroundings, kind: string, namespace: string, name: string): boolean {
  const found = findResult(results, kind, namespace, name);
  if (found?.outcome !== 'left' || !pruned.isPruned(found)) return false;
  if (kind !== 'Secret') return true;
  const isMade = live.after.sourcesOf(kind, namespace, name).some((source) => source.kind !== kind);
  return !isMade && !hasNewMaker(results, namespace, name);
}

/** A new custom resource of an unknown kind is taken to make the Secret of its name. */
export const hasNewMaker = (results: readonly Applied[], namespace: string, secret: string): boolean =>
  resultsOfKinds(results, namespace, [CUSTOM]).some(
    (applied) => applied.outcome === 'created' && secretOf(latestOf(applied)) === secret,
  );

/**
 * The Secret that a custom resource makes if it makes one, as an ExternalSecret, a SealedSecret or a Certificate does.
 */
export const secretOf = ({ raw, name }: WrittenObject): string =>
  typed(raw, 'Certificate').spec?.secretName ||
  typed(raw, 'ExternalSecret').spec?.target?.name ||
  typed(raw, 'VaultStaticSecret').spec?.destination?.name ||
  name;

function missingKeys(
  { kind, name, required = [] }: Reference,
  templates: Templates,
  { results }: Surroundings,
): string[] {
  const found = required.length === 0 ? undefined : findResult(results, kind, templates.namespace, name);
  if (found?.after === undefined) return [];
  const before = found.before && valuesOf(found.before);
  const after = valuesOf(found.after);
  const wasRequired = (key: string): boolean =>
    referencesOf(templates.before).some(
      (reference) => reference.kind === kind && reference.name === name && reference.required?.includes(key),
    );
  // Something else fills an empty object, and has added keys that pods could read although no manifest had them.
  const isMissing = (key: string): boolean =>
    !after.has(key) && (before?.has(key) === true || (after.size > 0 && !wasRequired(key)));
  return required.filter(isMissing).map((key) => `${key} of ${kind} ${name}`);
}

/** The tool waits for the workload before it creates what the pods need. */
export function laterWave(
  workload: WrittenObject,
  templates: Templates,
  { results, sync }: Surroundings,
): Consequence | undefined {
  if (!templates.starts) return undefined;
  const late = neededWithClaims(templates.after).flatMap(({ kind, name }) => {
    const found = findResult(results, kind, templates.namespace, name);
    const wait = found?.outcome === 'created' ? waitOf(workload, found.after!, sync.appliers) : undefined;
    return wait === undefined ? [] : [{ ...wait, title: `${kind} ${name}` }];
  });
  if (late.length === 0) return undefined;
  const [{ actor, isOfWaves }] = late;
  const titles = listed([...new Set(late.map(({ title }) => title))]);
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', `${actor} creates ${titles} only once the pods are healthy, and they wait for that`),
      detail(
        'instead',
        isOfWaves
          ? `write a lower sync-wave there than in the ${workload.kind}`
          : `make that a hook that runs before the ${workload.kind} is applied`,
      ),
    ],
  };
}
