/** Secrets and ConfigMaps that the kubelet does not find, or that lack a key. */
import { manualRemedy } from './advice';
import type { Cause, ExistingPod, Remedy } from './cause';
import { generatedSecret, looksGenerated } from './database';
import { migrationCause } from './migration';
import { kubectl, patched } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { PodSpec, SecretKeySelector, SecretVolumeSource } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { containersInStartOrder, podSpec } from '../../manifest/workloads';
import type { Evidence } from '../report';

export interface Reference {
  readonly kind: 'Secret' | 'ConfigMap';
  readonly name: string;
  readonly key?: string;
}

/** The Secrets and ConfigMaps without which a pod does not start, once for each key that it names. */
export function requiredReferences(spec: PodSpec): Reference[] {
  const references: Reference[] = [];
  const add = (kind: Reference['kind'], source: ReferenceSource = {}): void => {
    const name = source.name || source.secretName;
    if (!name || source.optional) return;
    const keys = [source, ...(source.items ?? [])].flatMap(({ key }) => key || []);
    if (keys.length === 0) references.push({ kind, name });
    for (const key of keys) references.push({ kind, name, key });
  };
  for (const volume of spec.volumes ?? []) {
    for (const { secret, configMap } of [volume, ...(volume.projected?.sources ?? [])]) {
      add('Secret', secret);
      add('ConfigMap', configMap);
    }
  }
  for (const { env = [], envFrom = [] } of containersInStartOrder(spec)) {
    for (const { valueFrom } of env) {
      add('Secret', valueFrom?.secretKeyRef);
      add('ConfigMap', valueFrom?.configMapKeyRef);
    }
    for (const { secretRef, configMapRef } of envFrom) {
      add('Secret', secretRef);
      add('ConfigMap', configMapRef);
    }
  }
  return references;
}

/** The fields by which volumes and variables name a Secret or ConfigMap. */
type ReferenceSource = Partial<SecretVolumeSource & SecretKeySelector>;

const kindOf = (word: string): Reference['kind'] => (word.toLowerCase() === 'secret' ? 'Secret' : 'ConfigMap');

/** Reads the kubelet's messages (kubelet_pods.go:makeEnvironmentVariables; volume/secret, volume/configmap). */
export function parseMissingReference(message: string, pod: JsonObject): Reference | undefined {
  const notFound = /(secret|configmap)s? "([^"]+)" not found/i.exec(message);
  if (notFound !== null) return { kind: kindOf(notFound[1]), name: notFound[2] };
  const variable = /couldn't find key (\S+) in (Secret|ConfigMap) [^/\s]+\/(\S+)/.exec(message);
  if (variable !== null) return { kind: kindOf(variable[2]), name: variable[3], key: variable[1] };
  const [, word, key] = /references non-existent (secret|config) key: (\S+)/.exec(message) ?? [];
  if (key === undefined) return undefined;
  return requiredReferences(podSpec(pod)).find((reference) => reference.kind === kindOf(word) && reference.key === key);
}

function hasKey(holder: JsonObject, key: string): boolean {
  const { data, stringData } = typed(holder, 'Secret');
  const { binaryData } = typed(holder, 'ConfigMap');
  return [data, stringData, binaryData].some((values) => values?.[key] !== undefined);
}

const UNLESS_GENERATED =
  'if a StatefulDatabase generates this Secret, repair its Deployment for accounts; create only a Secret of your own';

/** Undefined if the object was created or completed after the message: the kubelet retries within minutes. */
export function missingReferenceCause(
  context: ExistingPod,
  reported: Reference,
  evidence: readonly Evidence[],
): Cause | undefined {
  const { kind, name } = reported;
  const isSame = (other: Reference): boolean => other.kind === kind && other.name === name;
  const needed = [reported, ...requiredReferences(podSpec(context.pod)).filter(isSame)].flatMap(({ key }) => key ?? []);
  const holder = context.live.find(kind, name, context.workload.namespace);
  const lacking = holder === undefined ? reported.key : needed.find((each) => !hasKey(holder, each));
  if (holder !== undefined && lacking === undefined) return undefined;
  const migration = kind === 'ConfigMap' ? migrationCause(context, name, evidence) : undefined;
  if (migration !== undefined) return migration;
  const generated = kind === 'Secret' ? generatedSecret(context, name, evidence) : undefined;
  if (generated !== undefined) return generated;
  const remedy =
    lacking === undefined ? createRemedy(context, reported, needed) : addKeyRemedy(context, reported, lacking);
  const mayBeGenerated = kind === 'Secret' && looksGenerated(name) && context.live.ofKind('Deployment').length === 0;
  return {
    id: 'configuration',
    stage: 'start',
    which: `which lacks ${lacking === undefined ? '' : `the key ${lacking} in `}the ${kind} ${name}`,
    why: 'the kubelet retries, and starts the pod as soon as it is there',
    evidence,
    remedy: mayBeGenerated ? manualRemedy(UNLESS_GENERATED) : remedy,
    persistsIn: (template) =>
      requiredReferences(template).some(
        (reference) => isSame(reference) && (lacking === undefined || reference.key === lacking),
      ),
  };
}

const valuesCost = ({ kind }: Reference): string =>
  kind === 'Secret' ? 'restarts nothing; data that exist need their old passwords and keys' : 'restarts nothing';

function createRemedy({ workload: { namespace } }: ExistingPod, absent: Reference, keys: readonly string[]): Remedy {
  const type = absent.kind === 'Secret' ? ['secret', 'generic'] : ['configmap'];
  const values = (keys.length === 0 ? ['KEY'] : [...new Set(keys)]).map((key) => `--from-literal=${key}=VALUE`);
  const command = kubectl({ namespace }, ['create', ...type, absent.name, ...values]);
  return { steps: [{ commands: [command], cost: valuesCost(absent) }], changes: 'cause' };
}

function addKeyRemedy({ workload: { namespace } }: ExistingPod, absent: Reference, key: string): Remedy {
  const patch = { [absent.kind === 'Secret' ? 'stringData' : 'data']: { [key]: 'VALUE' } };
  const command = patched({ namespace }, absent.kind.toLowerCase(), absent.name, patch);
  return { steps: [{ commands: [command], cost: valuesCost(absent) }], changes: 'cause' };
}
