/** Consequences of changed ConfigMaps, Secrets, ServiceAccounts and Namespaces for the pods of any workload. */
import { violationsOf } from '../../../admission/pod-security';
import { minorOf } from '../../../admission/profile';
import type { Step } from '../../../advice/step';
import { APPLIED_LIVE_ANNOTATION, ENGINE_ANNOTATION } from '../../../manifest/annotations';
import { typed } from '../../../manifest/api/typed';
import type { PodSpec, PodTemplateSpec, StringMap } from '../../../manifest/api/types';
import { annotationsOf, labelOf } from '../../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { claimNames } from '../../../manifest/workloads';
import { valuesOf } from '../../../subject/names/configs';
import { type Applied, inEffect } from '../../apply/applied';
import { CUSTOM, findResult, resultsOfKinds } from '../../apply/neighbours';
import { changedKeys, configReferences, isKeyRead, type Reference } from '../../changes/configs';
import type { Surroundings } from '../../changes/surroundings';
import { recipe } from '../../recipes/steps';
import type { Consequence } from '../../report';
import { waitOf } from '../../tools/order';
import { detail, detailIf, listed } from '../details';

/** The pod templates of a workload. */
export interface Templates {
  readonly namespace: string;
  /** Absent for a new workload. */
  readonly before?: PodTemplateSpec;
  readonly after: PodTemplateSpec;
  /** Whether the change itself creates pods. */
  readonly starts: boolean;
}

const templateSpec = (template: PodTemplateSpec | undefined): PodSpec => template?.spec ?? { containers: [] };

const referencesOf = (template: PodTemplateSpec | undefined): Reference[] => configReferences(templateSpec(template));

/** The objects without which no pod starts. A controller makes the default ServiceAccount. */
function neededBy(template: PodTemplateSpec): Pick<WrittenObject, 'kind' | 'name'>[] {
  const configs = referencesOf(template).filter(({ isOptional }) => !isOptional);
  const account = template.spec?.serviceAccountName || template.spec?.serviceAccount || 'default';
  return account === 'default' ? configs : [...configs, { kind: 'ServiceAccount', name: account }];
}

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

function isGone({ results, pruned }: Surroundings, kind: string, namespace: string, name: string): boolean {
  const found = findResult(results, kind, namespace, name);
  if (found?.outcome !== 'left' || !pruned.isPruned(found)) return false;
  return (
    kind !== 'Secret' ||
    !resultsOfKinds(results, namespace, [CUSTOM]).some(
      (applied) => applied.after !== undefined && secretOf(applied.after) === name,
    )
  );
}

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

export interface Readers {
  readonly namespace: string;
  /** The spec of the pods. */
  readonly pod: PodSpec;
  /** Whether the change replaces the pods anyway. */
  readonly rolls: boolean;
  readonly restart: readonly Step[];
  /** The annotations of the workload. */
  readonly annotations: StringMap;
}

/** stakater/Reloader restarts a workload with such an annotation when its configuration changes. */
const RELOADER = /^(?:configmap\.|secret\.)?reloader\.stakater\.com\/(?:auto|reload)$/;

interface ChangedConfig {
  /** Such as `max_connections of ConfigMap db`. */
  readonly title: string;
  /** Running pods keep the old values. */
  readonly isStale: boolean;
  /** The scripts of a StatefulDatabase apply the new values to the running servers. */
  readonly isLive: boolean;
}

function findChangedConfigs({ namespace, pod, annotations }: Readers, results: readonly Applied[]): ChangedConfig[] {
  const references = configReferences(pod);
  const live = annotations[APPLIED_LIVE_ANNOTATION]?.split(',') ?? [];
  const configs = references.flatMap(({ kind, name }) => findResult(results, kind, namespace, name) ?? []);
  const changed: ChangedConfig[] = [];
  for (const { before, after, outcome } of new Set(configs)) {
    if (outcome !== 'configured' || before === undefined || after === undefined) continue;
    const reads = references.filter(({ kind, name }) => kind === before.kind && name === before.name);
    const keys = changedKeys(before, after).filter((key) => isKeyRead(key, reads));
    if (keys.length === 0) continue;
    const variables = reads.filter((reference) => reference.as === 'variables');
    const isStale = keys.some((key) => isKeyRead(key, variables));
    const isLive =
      (!isStale && live.includes(before.name)) || keys.every((key) => live.includes(`${before.name}/${key}`));
    changed.push({ title: `${listed(keys)} of ${kindAndName(before)}`, isStale, isLive });
  }
  return changed;
}

/** How the pods get the new values without a step of the user. Undefined if they do not. */
function automaticEffect({ rolls, annotations }: Readers, isLive: boolean): string | undefined {
  if (rolls) return 'each pod reads the new values when it restarts';
  if (isLive) return 'the running servers apply that within two minutes';
  const isReloaded = Object.entries(annotations).some(([name, value]) => RELOADER.test(name) && value !== 'false');
  return isReloaded ? 'an annotation asks Reloader to restart the pods' : undefined;
}

/** Values that running pods have read. */
export function changedConfiguration(readers: Readers, { results }: Surroundings): Consequence | undefined {
  const changed = findChangedConfigs(readers, results);
  if (changed.length === 0) return undefined;
  const isLive = changed.every((config) => config.isLive);
  const automatic = automaticEffect(readers, isLive);
  const withoutRestart = changed.some(({ isStale }) => isStale)
    ? 'running pods keep the old values until they restart'
    : 'files follow in running pods within a minute or so, if the program reads them again';
  const details = [detail('config', `${listed(changed.map(({ title }) => title))}: ${automatic ?? withoutRestart}`)];
  if (automatic === undefined && readers.restart.length > 0) details.push(recipe('to apply', readers.restart));
  const consequence: Consequence = { rule: 'configuration', headline: 'CHANGES', fails: false, details };
  if (isLive && ENGINE_ANNOTATION in readers.annotations) return { ...consequence, internal: { isKnown: true } };
  return consequence;
}

/** The tool waits for the workload before it creates what the pods need. */
export function laterWave(
  workload: WrittenObject,
  templates: Templates,
  { results, sync }: Surroundings,
): Consequence | undefined {
  if (!templates.starts) return undefined;
  const claims = claimNames(templateSpec(templates.after)).map((name) => ({ kind: 'PersistentVolumeClaim', name }));
  const late = [...neededBy(templates.after), ...claims].flatMap(({ kind, name }) => {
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

const ENFORCE = 'pod-security.kubernetes.io/enforce';

/** The API server accepts the workload, and refuses its pods. Running pods stay (pod-security-admission). */
export function refusedByNamespace(
  templates: Templates,
  { results, kubernetes }: Surroundings,
): Consequence | undefined {
  const namespace = findResult(results, 'Namespace', '', templates.namespace);
  if (namespace === undefined) return undefined;
  const minor = minorOf(kubernetes.version);
  const why = podSecurityError(inEffect(namespace), templates.after, minor);
  // If the old pods were refused as well, they are exempt, or a webhook corrects them.
  if (why === undefined || podSecurityError(namespace.before, templates.before, minor) !== undefined) return undefined;
  const effect = `Namespace ${templates.namespace} refuses each new pod: ${why}`;
  return {
    rule: 'stuck',
    headline: templates.starts ? 'STUCK' : 'CHANGES',
    fails: templates.starts,
    details: [
      templates.starts ? detail('stuck', effect) : detail('later', `running pods stay, but ${effect}`),
      detail('instead', `change these fields, or lower ${ENFORCE} in the Namespace`),
    ],
  };
}

function podSecurityError(
  namespace: WrittenObject | undefined,
  template: PodTemplateSpec | undefined,
  minor: number,
): string | undefined {
  if (template === undefined) return undefined;
  const level = labelOf(namespace?.raw, ENFORCE) ?? '';
  const version = labelOf(namespace?.raw, `${ENFORCE}-version`) || 'latest';
  const pod = { annotations: annotationsOf(template), spec: templateSpec(template) };
  const violations = violationsOf(pod, level, version, minor).map(({ text }) => text);
  return violations.length === 0 ? undefined : `violates PodSecurity "${level}:${version}": ${violations.join(', ')}`;
}
