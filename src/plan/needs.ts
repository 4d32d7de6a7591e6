/** Consequences of changed ConfigMaps, Secrets, ServiceAccounts and Namespaces for the pods of any workload. */
import { type Reference, changedKeys, configReferences, isKeyRead } from './configs';
import { detail, detailIf, listed } from './consequences/rule';
import { CUSTOM, allIn, inEffect, named } from './neighbours';
import { recipe } from './recipes/steps';
import type { Consequence } from './report';
import type { Surroundings } from './set-change';
import { waitOf } from './tools/order';
import { violationsOf } from '../admission/pod-security';
import { minorOf } from '../admission/profile';
import type { Step } from '../advice/step';
import { APPLIED_LIVE_ANNOTATION, ENGINE_ANNOTATION } from '../manifest/annotations';
import type { JsonObject, WrittenObject } from '../manifest/objects';
import { list, object, text } from '../manifest/values';
import { valuesOf } from '../subject/names/configs';

/** The pod templates of a workload. */
export interface Templates {
  readonly namespace: string;
  /** Absent for a new workload. */
  readonly old?: JsonObject;
  readonly new: JsonObject;
  /** Whether the change itself creates pods. */
  readonly starts: boolean;
}

const referencesOf = (template: JsonObject | undefined): Reference[] =>
  configReferences(object(template ?? {}, 'spec'));

/** A controller makes the default ServiceAccount. */
function neededBy(template: JsonObject): { readonly kind: string; readonly name: string }[] {
  const pod = object(template, 'spec');
  const name = text(pod, 'serviceAccountName') || text(pod, 'serviceAccount');
  return [
    ...referencesOf(template).filter(({ isOptional }) => !isOptional),
    ...(name === 'default' ? [] : [{ kind: 'ServiceAccount', name }]),
  ];
}

/** Objects and keys without which no pod starts, and that the change removes or newly asks for. */
export function missingConfiguration(templates: Templates, surroundings: Surroundings): Consequence | undefined {
  const { namespace, new: template } = templates;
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
  const found = named(results, kind, namespace, name);
  if (found?.outcome !== 'left' || !pruned.isPruned(found)) return false;
  return (
    kind !== 'Secret' ||
    !allIn(results, namespace, [CUSTOM]).some((each) => each.new !== undefined && secretOf(each.new) === name)
  );
}

/**
 * The Secret that a custom resource makes if it makes one, as an ExternalSecret, a SealedSecret or a Certificate does.
 */
export function secretOf({ raw, name }: WrittenObject): string {
  const spec = object(raw, 'spec');
  return (
    text(spec, 'secretName') ||
    text(object(spec, 'target'), 'name') ||
    text(object(spec, 'destination'), 'name') ||
    name
  );
}

function missingKeys(
  { kind, name, required = [] }: Reference,
  templates: Templates,
  { results }: Surroundings,
): string[] {
  const found = required.length === 0 ? undefined : named(results, kind, templates.namespace, name);
  if (found?.new === undefined) return [];
  const [before, after] = [found.old && valuesOf(found.old), valuesOf(found.new)];
  const wasRequired = (key: string): boolean =>
    referencesOf(templates.old).some(
      (each) => each.kind === kind && each.name === name && each.required?.includes(key),
    );
  // Something else fills an empty object, and has added keys that pods could read although no manifest had them.
  const isMissing = (key: string): boolean =>
    !after.has(key) && (before?.has(key) === true || (after.size > 0 && !wasRequired(key)));
  return required.filter(isMissing).map((key) => `${key} of ${kind} ${name}`);
}

export interface Readers {
  readonly namespace: string;
  /** The spec of the pods. */
  readonly pod: JsonObject;
  /** Whether the change replaces the pods anyway. */
  readonly rolls: boolean;
  readonly restart: readonly Step[];
  /** The annotations of the workload. */
  readonly annotations: JsonObject;
}

/** stakater/Reloader restarts a workload with such an annotation when its configuration changes. */
const RELOADER = /^(?:configmap\.|secret\.)?reloader\.stakater\.com\/(?:auto|reload)$/;

/** Values that running pods have read. */
export function changedConfiguration(readers: Readers, { results }: Surroundings): Consequence | undefined {
  const { namespace, pod, rolls, restart, annotations } = readers;
  const references = configReferences(pod);
  const live = text(annotations, APPLIED_LIVE_ANNOTATION).split(',');
  const changed = [
    ...new Set(references.flatMap(({ kind, name }) => named(results, kind, namespace, name) ?? [])),
  ].flatMap(({ old, new: written, outcome }) => {
    if (outcome !== 'configured') return [];
    const read = references.filter(({ kind, name }) => kind === old!.kind && name === old!.name);
    const keys = changedKeys(old!, written!).filter((key) => isKeyRead(key, read));
    const isStale = read.some((each) => each.as === 'variables' && keys.some((key) => isKeyRead(key, [each])));
    const isLive = keys.every((key) => (!isStale && live.includes(old!.name)) || live.includes(`${old!.name}/${key}`));
    return keys.length === 0 ? [] : [{ what: `${listed(keys)} of ${old!.kind} ${old!.name}`, isStale, isLive }];
  });
  if (changed.length === 0) return undefined;
  const isReloaded = Object.entries(annotations).some(([name, value]) => RELOADER.test(name) && value !== 'false');
  const running = changed.some(({ isStale }) => isStale)
    ? 'running pods keep the old values until they restart'
    : 'files follow in running pods within a minute or so, if the program reads them again';
  const isLive = changed.every((each) => each.isLive);
  const unrolled = isLive ? 'the running servers apply that within two minutes' : running;
  const effect = rolls
    ? 'each pod reads the new values when it restarts'
    : isReloaded && !isLive
      ? 'an annotation asks Reloader to restart the pods'
      : unrolled;
  return {
    rule: 'configuration',
    headline: 'CHANGES',
    fails: false,
    details: [
      detail('config', `${listed(changed.map(({ what }) => what))}: ${effect}`),
      ...(rolls || isReloaded || isLive || restart.length === 0 ? [] : [recipe('to apply', restart)]),
    ],
    ...(isLive && ENGINE_ANNOTATION in annotations && { internal: { isKnown: true } }),
  };
}

/** The tool waits for the workload before it creates what the pods need. */
export function laterWave(
  written: WrittenObject,
  templates: Templates,
  { results, sync }: Surroundings,
): Consequence | undefined {
  if (!templates.starts) return undefined;
  const pod = object(templates.new, 'spec');
  const claims = list(pod, 'volumes').map((volume) => text(object(volume, 'persistentVolumeClaim'), 'claimName'));
  const late = [...neededBy(templates.new), ...claims.map((name) => ({ kind: 'PersistentVolumeClaim', name }))].flatMap(
    ({ kind, name }) => {
      const found = named(results, kind, templates.namespace, name);
      const wait = found?.outcome === 'created' ? waitOf(written, found.new!, sync.appliers) : undefined;
      return wait === undefined ? [] : [{ ...wait, title: `${kind} ${name}` }];
    },
  );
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
          ? `write a lower sync-wave there than in the ${written.kind}`
          : `make that a hook that runs before the ${written.kind} is applied`,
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
  const namespace = named(results, 'Namespace', '', templates.namespace);
  if (namespace === undefined) return undefined;
  const refusal = (written: WrittenObject | undefined, template: JsonObject | undefined): string | undefined => {
    const labels = object(object(written?.raw ?? {}, 'metadata'), 'labels');
    const [level, version] = [text(labels, ENFORCE), text(labels, `${ENFORCE}-version`) || 'latest'];
    if (template === undefined) return undefined;
    const pod = { annotations: object(object(template, 'metadata'), 'annotations'), spec: object(template, 'spec') };
    const found = violationsOf(pod, level, version, minorOf(kubernetes.version)).map((each) => each.text);
    return found.length === 0 ? undefined : `violates PodSecurity "${level}:${version}": ${found.join(', ')}`;
  };
  const why = refusal(inEffect(namespace), templates.new);
  // If the old pods were refused as well, they are exempt, or a webhook corrects them.
  if (why === undefined || refusal(namespace.old, templates.old) !== undefined) return undefined;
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
