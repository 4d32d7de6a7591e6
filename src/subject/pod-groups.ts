/** The pods of a set, and those that a `StatefulDatabase` brings beside its servers. */
import type { Subject } from '.';
import { admit } from '../admission/admit';
import type { Labels } from '../environment/profile';
import { typed } from '../manifest/api/typed';
import type { PodSpec } from '../manifest/api/types';
import { annotationsOf, labelsOf, sortedEntries } from '../manifest/metadata';
import { nearby } from '../manifest/nearby';
import type { Manifests, WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { declaredReplicas, isWorkload, podSpec, podTemplatePath, rawPodTemplate } from '../manifest/workloads';
import type { Pods } from './pods';
import { isDatabase } from './database';
import { ROLES } from './database/parts';

/** The pod template of a workload, as it is written. */
export interface PodTemplate {
  /** Such as `Deployment db-accounts`. */
  readonly title: string;
  readonly written: WrittenObject;
  /** The path of the pods' spec in the workload. */
  readonly path: readonly string[];
  readonly labels: Labels;
  readonly annotations: Labels;
  /** Without defaults. */
  readonly rawSpec: PodSpec;
}

/** The pods of one workload that the API server accepts. */
export interface PodGroup extends PodTemplate {
  /** `SERVERS`, or a role such as `accounts`, `migration`, `pooler`, `backup` or `restore`. */
  readonly role: string;
  readonly replicas: number;
  /** With the API server's defaults. */
  readonly spec: PodSpec;
}

export const SERVERS = 'servers';

const NAME_LABEL = 'app.kubernetes.io/name';
const INSTANCE_LABEL = 'app.kubernetes.io/instance';
const PART_OF_LABEL = 'app.kubernetes.io/part-of';

export const isJob = ({ written }: PodTemplate): boolean => written.kind === 'Job' || written.kind === 'CronJob';

export function readTemplate(object: WrittenObject): PodTemplate {
  const template = rawPodTemplate(object.raw);
  return {
    title: `${object.kind} ${object.name}`,
    written: object,
    path: [...podTemplatePath(object.kind), 'spec'],
    labels: Object.fromEntries(sortedEntries(labelsOf(template))),
    annotations: Object.fromEntries(sortedEntries(annotationsOf(template))),
    rawSpec: podSpec(object.raw),
  };
}

export const podTemplates = perObject(({ statefulSets, others }: Manifests): PodTemplate[] =>
  [...statefulSets, ...others.filter(isWorkload)].map(readTemplate),
);

export const serverPods = perObject(({ manifest, replicas }: Pods): PodGroup => ({
  ...readTemplate(manifest),
  role: SERVERS,
  replicas,
  spec: manifest.object.spec.template.spec,
}));

/**
 * Undefined for the pods of users. These can have labels of the same form, but rarely also lack the service links.
 * An overlay can replace both labels, so the name of the workload is the last resort.
 */
function taskOf({ written, labels, rawSpec }: PodTemplate): { database: string; role: string } | undefined {
  if (!['Deployment', 'Job', 'CronJob'].includes(written.kind) || rawSpec.enableServiceLinks !== false)
    return undefined;
  const instance = labels[INSTANCE_LABEL] ?? '';
  const endingIn = (name: string, roles: readonly string[]) =>
    roles
      .filter((role) => name.endsWith(`-${role}`))
      .map((role) => ({ database: name.slice(0, -role.length - 1), role }));
  const known = labels[PART_OF_LABEL] === undefined ? [] : [...ROLES.keys()];
  return [...endingIn(instance, [labels[NAME_LABEL], ...known]), ...endingIn(written.name, known)][0];
}

/** Empty for the pods of users. */
export const databaseName = (template: PodTemplate): string => taskOf(template)?.database ?? '';

const templatesByDatabase = perObject((near: Manifests) => Map.groupBy(podTemplates(near), databaseName));

/** The name of a database in its program. A prefix of Kustomize changes the name of the set, and leaves the labels. */
export const originalName = (subject: Subject): string => serverPods(subject).labels[INSTANCE_LABEL] || subject.name;

/** The workloads of a database other than its servers, also those without pods. */
export function helperTemplates(subject: Subject, manifests: Manifests): (PodTemplate & Pick<PodGroup, 'role'>)[] {
  const byDatabase = templatesByDatabase(nearby(manifests, subject.namespace));
  const templates = byDatabase.get(subject.name) ?? byDatabase.get(originalName(subject)) ?? [];
  return isDatabase(subject) ? templates.map((template) => ({ ...template, role: taskOf(template)!.role })) : [];
}

function findHelpers(subject: Subject, manifests: Manifests): PodGroup[] {
  const { version, gates } = subject.kubernetes;
  const groups: PodGroup[] = [];
  for (const template of helperTemplates(subject, manifests)) {
    const pod = { metadata: { name: 'pod' }, spec: rawPodTemplate(template.written.raw)?.spec };
    const { defaulted } = admit(version, 'Pod', pod, undefined, { gates });
    const replicas = declaredReplicas(template.written.raw) ?? 1;
    if (defaulted === undefined || !Number.isInteger(replicas) || replicas < 1) continue;
    const spec = typed(defaulted.spec, 'PodSpec');
    groups.push({ ...template, replicas, spec });
  }
  return groups;
}

const cachedHelpers = perObject((manifests: Manifests) =>
  perObject((subject: Subject) => findHelpers(subject, manifests)),
);

/** The pods of a database other than its servers. */
export const helperPods = (subject: Subject, manifests: Manifests): readonly PodGroup[] =>
  isDatabase(subject) ? cachedHelpers(manifests)(subject) : [];

export const podGroups = (subject: Subject, manifests: Manifests): PodGroup[] => [
  serverPods(subject),
  ...helperPods(subject, manifests),
];
