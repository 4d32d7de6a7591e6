/** Recognizes the objects that a `StatefulDatabase` writes beside its StatefulSet. */
import { readDatabase } from '.';
import { typed } from '../../manifest/api/typed';
import { groupedByAll } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/json';
import { labelsOf, sortedEntries } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { isWorkload, podSpec } from '../../manifest/workloads';

/** The jobs of its other pods, by the label `app.kubernetes.io/name`. */
export const ROLES: ReadonlyMap<string, string> = new Map([
  ['accounts', 'the pod that hands out logins'],
  ['archive', 'the upload of WAL'],
  ['backup', 'the scheduled backup'],
  ['bind', 'the Job that binds the PVC of the backups'],
  ['initialize', 'the Job that prepares the servers'],
  ['migration', 'a migration'],
  ['pooler', 'the pooler'],
  ['record', 'the Job that records the first start'],
  ['repair', 'the scheduled repair'],
  ['restore', 'the restore'],
  ['verify', 'the test of backups'],
]);

const OTHER_KINDS = [
  ...['ConfigMap', 'NetworkPolicy', 'PersistentVolumeClaim', 'PodDisruptionBudget', 'Service'],
  ...['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding', 'ServiceAccount'],
  ...['Certificate', 'ExternalSecret', 'Issuer', 'PrometheusRule', 'SealedSecret', 'ServiceMonitor'],
];

export const roleOf = (raw: JsonObject): string => labelsOf(raw)['app.kubernetes.io/name'];

export const isMigration = ({ kind, raw }: WrittenObject): boolean => kind === 'Job' && roleOf(raw) === 'migration';

/** The name of the database, if the object belongs to one of its Deployments or Jobs with this role. */
export function databaseOfTask(raw: JsonObject, role = roleOf(raw)): string | undefined {
  const labels = labelsOf(raw);
  const set = labels['app.kubernetes.io/part-of'];
  return labels['app.kubernetes.io/instance'] === `${set}-${role}` ? set : undefined;
}

/** A prefix of kustomize changes the name of the set, and leaves the labels. */
const namesOf = ({ name, raw }: WrittenObject): string[] => [name, labelsOf(raw)['app.kubernetes.io/instance'] ?? name];

const selectorOf = ({ raw }: WrittenObject): (readonly [string, string])[] =>
  sortedEntries(typed(raw, 'StatefulSet').spec?.selector?.matchLabels);

export function isPartOf(set: WrittenObject, object: WrittenObject): boolean {
  const { kind, name, raw } = object;
  const isOfTask = ROLES.has(roleOf(raw)) && namesOf(set).includes(databaseOfTask(raw) ?? '');
  // The workloads of users can have labels of the same form, but rarely also lack the service links.
  if (isWorkload(object)) return isOfTask && podSpec(raw).enableServiceLinks === false;
  if (!OTHER_KINDS.includes(kind)) return false;
  const selector = selectorOf(set);
  const hasSelector = selector.length > 0 && selector.every(([key, value]) => labelsOf(raw)[key] === value);
  return isOfTask || (hasSelector && namesOf(set).some((each) => name.includes(each)));
}

/** Returns a function that finds the StatefulSet of the database to which an object belongs. */
export function ownerAmong(sets: readonly WrittenObject[]): (object: WrittenObject) => WrittenObject | undefined {
  const databases = sets.filter(({ raw }) => readDatabase(raw) !== undefined);
  const byLabel = groupedByAll(databases, (set) => marksOf(set).map((mark) => `${set.namespace}/${mark}`));
  return (object) =>
    Object.values(labelsOf(object.raw))
      .flatMap((value) => byLabel.get(`${object.namespace}/${value}`) ?? [])
      .find((set) => isPartOf(set, object));
}

/** Each part has one of these among the values of its labels. Most selectors have the name of the set. */
function marksOf(set: WrittenObject): string[] {
  const names = namesOf(set);
  const values = selectorOf(set).map(([, value]) => value);
  return values.some((value) => names.includes(value)) ? names : [...names, ...values];
}
