/** Secrets and ConfigMaps that the kubelet does not find, or that lack a key. */
import { looking, provide } from './advice';
import type { Cause, ExistingPod, Remedy } from './cause';
import { generatedSecret, looksGenerated } from './database';
import { kubectl, patched } from '../../advice/kubectl';
import { MIGRATED_VARIABLE } from '../../manifest/annotations';
import type { JsonObject } from '../../manifest/objects';
import { list, object, text } from '../../manifest/values';
import { specOf } from '../live/metadata';
import { allContainersIn } from '../live/pod';
import type { Evidence } from '../report';

export interface Reference {
  readonly kind: 'Secret' | 'ConfigMap';
  readonly name: string;
  readonly key?: string;
}

/** The Secrets and ConfigMaps without which a pod does not start, once for each key that it names. */
export function referencesIn(spec: JsonObject): Reference[] {
  const of = (kind: Reference['kind'], source: JsonObject): Reference[] => {
    const name = text(source, 'name') || text(source, 'secretName');
    const keys = [source, ...list(source, 'items')].map((each) => text(each, 'key')).filter((key) => key !== '');
    if (name === '' || source.optional === true) return [];
    return keys.length === 0 ? [{ kind, name }] : keys.map((key) => ({ kind, name, key }));
  };
  const both = (holder: JsonObject, suffix: string): Reference[] => [
    ...of('Secret', object(holder, `secret${suffix}`)),
    ...of('ConfigMap', object(holder, `configMap${suffix}`)),
  ];
  return [
    ...list(spec, 'volumes')
      .flatMap((volume) => [volume, ...list(object(volume, 'projected'), 'sources')])
      .flatMap((source) => both(source, '')),
    ...allContainersIn(spec).flatMap((container) => [
      ...list(container, 'env').flatMap((variable) => both(object(variable, 'valueFrom'), 'KeyRef')),
      ...list(container, 'envFrom').flatMap((source) => both(source, 'Ref')),
    ]),
  ];
}

const kindOf = (word: string): Reference['kind'] => (word.toLowerCase() === 'secret' ? 'Secret' : 'ConfigMap');

/** Reads the kubelet's messages (kubelet_pods.go:makeEnvironmentVariables; volume/secret, volume/configmap). */
export function absentIn(message: string, pod: JsonObject): Reference | undefined {
  const whole = /(secret|configmap)s? "([^"]+)" not found/i.exec(message);
  if (whole !== null) return { kind: kindOf(whole[1]), name: whole[2] };
  const variable = /couldn't find key (\S+) in (Secret|ConfigMap) [^/\s]+\/(\S+)/.exec(message);
  if (variable !== null) return { kind: kindOf(variable[2]), name: variable[3], key: variable[1] };
  const [, word, key] = /references non-existent (secret|config) key: (\S+)/.exec(message) ?? [];
  return key === undefined
    ? undefined
    : referencesIn(specOf(pod)).find((each) => each.kind === kindOf(word) && each.key === key);
}

const hasKey = (holder: JsonObject, key: string): boolean =>
  ['data', 'stringData', 'binaryData'].some((field) => object(holder, field)[key] !== undefined);

const UNLESS_GENERATED =
  'if a StatefulDatabase generates this Secret, repair its Deployment for accounts; create only a Secret of your own';

/** Undefined if the object was created or completed after the message: the kubelet retries within minutes. */
export function absence(context: ExistingPod, reported: Reference, evidence: readonly Evidence[]): Cause | undefined {
  const { kind, name } = reported;
  const isSame = (other: Reference): boolean => other.kind === kind && other.name === name;
  const needed = [reported, ...referencesIn(specOf(context.pod)).filter(isSame)].flatMap(({ key }) => key ?? []);
  const holder = context.live.find(kind, name, context.workload.namespace);
  const lacking = holder === undefined ? reported.key : needed.find((each) => !hasKey(holder, each));
  if (holder !== undefined && lacking === undefined) return undefined;
  if (isOfMigration(context.pod, reported)) return migration(context, name, evidence);
  const generated = kind === 'Secret' ? generatedSecret(context, name, evidence) : undefined;
  if (generated !== undefined) return generated;
  const remedy = lacking === undefined ? creation(context, reported, needed) : completion(context, reported, lacking);
  const mayBeGenerated = kind === 'Secret' && looksGenerated(name) && context.live.ofKind('Deployment').length === 0;
  return {
    id: 'configuration',
    stage: 'start',
    which: `which lacks ${lacking === undefined ? '' : `the key ${lacking} in `}the ${kind} ${name}`,
    why: 'the kubelet retries, and starts the pod as soon as it is there',
    evidence,
    remedy: mayBeGenerated ? provide(UNLESS_GENERATED) : remedy,
    persistsIn: (template) =>
      referencesIn(template).some((each) => isSame(each) && (lacking === undefined || each.key === lacking)),
  };
}

const isOfMigration = (pod: JsonObject, { kind, name }: Reference): boolean =>
  kind === 'ConfigMap' &&
  allContainersIn(specOf(pod))
    .flatMap((container) => list(container, 'env'))
    .some(
      (variable) =>
        text(variable, 'name').startsWith(MIGRATED_VARIABLE) &&
        text(object(object(variable, 'valueFrom'), 'configMapKeyRef'), 'name') === name,
    );

/** The Job of `addMigration` writes the key. A key that is added by hand would start the pod on the old tables. */
function migration({ workload }: ExistingPod, configMap: string, evidence: readonly Evidence[]): Cause {
  const pods = '--selector=app.kubernetes.io/name=migration';
  return {
    id: 'configuration',
    stage: 'start',
    which: 'whose migration has not succeeded yet',
    why: `its Job then writes a key of the ConfigMap ${configMap}; do not add that by hand`,
    evidence,
    look: looking(kubectl(workload, ['logs', pods, '--container=migrate', '--prefix', '--ignore-errors'])),
  };
}

const valuesCost = ({ kind }: Reference): string =>
  kind === 'Secret' ? 'restarts nothing; data that exist need their old passwords and keys' : 'restarts nothing';

function creation({ workload: { namespace } }: ExistingPod, absent: Reference, keys: readonly string[]): Remedy {
  const type = absent.kind === 'Secret' ? ['secret', 'generic'] : ['configmap'];
  const values = (keys.length === 0 ? ['KEY'] : [...new Set(keys)]).map((key) => `--from-literal=${key}=VALUE`);
  const command = kubectl({ namespace }, ['create', ...type, absent.name, ...values]);
  return { steps: [{ commands: [command], cost: valuesCost(absent) }], changes: 'cause' };
}

function completion({ workload: { namespace } }: ExistingPod, absent: Reference, key: string): Remedy {
  const patch = { [absent.kind === 'Secret' ? 'stringData' : 'data']: { [key]: 'VALUE' } };
  const command = patched({ namespace }, absent.kind.toLowerCase(), absent.name, patch);
  return { steps: [{ commands: [command], cost: valuesCost(absent) }], changes: 'cause' };
}
