/** The backups of others end: a CronJob, a schedule of an operator, or the field of a custom resource. */
import { isGivenUp } from './removed-database';
import { fieldAt, type JsonObject } from '../../../manifest/json';
import type { WrittenObject } from '../../../manifest/objects';
import { apiGroup, isKind } from '../../../manifest/registered';
import { allContainers, podSpec, claimNames } from '../../../manifest/workloads';
import { resourceOf } from '../../../operators';
import { neverRuns } from '../../../prove/losses/backups';
import { readDatabase } from '../../../subject/database';
import { databaseName, readTemplate } from '../../../subject/pod-groups';
import { identityOf } from '../../apply/applied';
import { isDisposable, hasData } from '../../changes/disposable';
import type { ObjectChange } from '../../changes/object-change';
import type { Surroundings } from '../../changes/surroundings';
import { type ClusterNetwork, clusterNetwork } from '../../references/clients';
import { usesOf } from '../../references/databases';
import type { Consequence } from '../../report';
import { breaks, detail, warning } from '../details';
import { readResticJob } from '../../../subject/volume-backups';

const SCHEDULES = [
  'k8s.mariadb.com Backup',
  'k8up.io Schedule',
  'postgresql.cnpg.io ScheduledBackup',
  'velero.io Schedule',
  'volsync.backube ReplicationSource',
];

const PROGRAMS =
  /\b(?:pg_dump(?:all)?|pg_basebackup|pgbackrest|wal-g|mysqldump|mariadb-dump|mariadb-backup|mariabackup|xtrabackup|mongodump|restic|kopia|borg|borgmatic|snapshot save)\b/;
const NAMED = /backup/i;
/** These work on backups, and take none. */
const OTHER_WORK = /clean|prune|restore|verif|check|test|report|monitor/i;

const wordsOf = ({ raw }: WrittenObject): string[] =>
  allContainers(podSpec(raw)).flatMap(({ image = '', command = [], args = [] }) => [image, ...command, ...args]);

const runsProgram = (cronJob: WrittenObject): boolean => wordsOf(cronJob).some((word) => PROGRAMS.test(word));

function takesBackups(object: WrittenObject): boolean {
  if (!isKind(object, 'CronJob')) return SCHEDULES.includes(`${apiGroup(object)} ${object.kind}`);
  // Other rules judge the CronJobs of this library.
  if (databaseName(readTemplate(object)) !== '' || readResticJob(object) || OTHER_WORK.test(object.name)) return false;
  return NAMED.test(object.name) || runsProgram(object);
}

const isPaused = ({ kind, raw }: WrittenObject): boolean =>
  kind === 'CronJob' ? neverRuns(raw) : ['suspend', 'paused'].some((field) => fieldAt(raw, ['spec', field]) === true);

const isRunning = (object: WrittenObject | undefined): boolean =>
  object !== undefined && takesBackups(object) && !isPaused(object);

const hasBackupField = (resource: JsonObject): boolean =>
  ['backup', 'backups'].some(
    (field) =>
      (fieldAt(resource, ['spec', field]) ?? null) !== null && fieldAt(resource, ['spec', field, 'enabled']) !== false,
  ) || JSON.stringify(fieldAt(resource, ['spec', 'plugins']) ?? '').includes('barman');

/** The databases that a CronJob connects to, and its PVCs. Empty if the manifests do not show them. */
function sourcesOf(object: WrittenObject, network: ClusterNetwork): string[] {
  if (!isKind(object, 'CronJob')) return [];
  const databases = usesOf(object, network).flatMap(({ database }) => (database ? identityOf(database) : []));
  return databases.length > 0 ? databases : claimNames(podSpec(object.raw));
}

/** Whether the change brings other backups of the same data, as a new name or another program does. */
function isReplaced(old: WrittenObject, surroundings: Surroundings): boolean {
  const { results, live } = surroundings;
  const isNew = ({ kind, namespace, name }: WrittenObject): boolean =>
    live.before.find(kind, namespace, name) === undefined;
  const sources = sourcesOf(old, clusterNetwork('before', surroundings));
  const mayCover = (object: WrittenObject): boolean => {
    const its = sourcesOf(object, clusterNetwork('after', surroundings));
    return its.length === 0 || sources.length === 0 || its.some((source) => sources.includes(source));
  };
  const planned = [...live.after.customResources(), ...live.after.mentioning(['CronJob'], old.namespace, '')];
  const sets = results.flatMap(({ after }) =>
    after?.kind === 'StatefulSet' && after.namespace === old.namespace ? after : [],
  );
  return (
    planned.some((each) => isRunning(each) && isNew(each) && mayCover(each)) ||
    sets.some((set) => isNew(set) && readDatabase(set.raw)?.continuousBackups)
  );
}

/** The row of the data that go asks for the acceptance. */
const goesWithItsData = ({ results }: Surroundings): boolean =>
  results.every(({ outcome }) => outcome === 'left') && results.some(({ before }) => hasData(before!));

export function stoppedBackups({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (before === undefined || outcome === 'unchanged' || outcome === 'refused') return undefined;
  const losesField =
    after !== undefined && resourceOf(before) !== undefined && hasBackupField(before.raw) && !hasBackupField(after.raw);
  if (!(losesField || isRunning(before)) || isDisposable(before, surroundings)) return undefined;
  const stops =
    after === undefined
      ? isGivenUp(applied, surroundings) && !goesWithItsData(surroundings)
      : losesField || isPaused(after);
  if (stops && !isReplaced(before, surroundings)) {
    const details = [detail('loses', 'the backups that it takes: no later write can be restored from them')];
    return { ...breaks('protection', details), internal: { summary: 'takes no more backups' } };
  }
  // A script can have the program now.
  if (after === undefined || !runsProgram(before) || runsProgram(after)) return undefined;
  return warning('protection', [
    detail('backups', 'its command no longer names a program that is known to take backups'),
  ]);
}
