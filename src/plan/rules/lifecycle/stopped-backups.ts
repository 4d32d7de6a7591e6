/** The backups of others end: a CronJob, a schedule of an operator, or the field of a custom resource. */
import { isGivenUp } from './removed-database';
import { typed } from '../../../manifest/api/typed';
import { fieldAt, type JsonObject } from '../../../manifest/json';
import type { WrittenObject } from '../../../manifest/objects';
import { apiGroup, isKind } from '../../../manifest/registered';
import { allContainers, podSpec } from '../../../manifest/workloads';
import { resourceOf } from '../../../operators';
import { readDatabase } from '../../../subject/database';
import { databaseName, readTemplate } from '../../../subject/pod-groups';
import { isDisposable, hasData } from '../../changes/disposable';
import type { ObjectChange } from '../../changes/object-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence } from '../../report';
import { breaks, detail } from '../details';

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

function takesBackups(object: WrittenObject): boolean {
  if (!isKind(object, 'CronJob')) return SCHEDULES.includes(`${apiGroup(object)} ${object.kind}`);
  // The rule of a StatefulDatabase judges its own.
  if (databaseName(readTemplate(object)) !== '' || OTHER_WORK.test(object.name)) return false;
  const words = allContainers(podSpec(object.raw)).flatMap(({ image = '', command = [], args = [] }) => [
    image,
    ...command,
    ...args,
  ]);
  return NAMED.test(object.name) || words.some((word) => PROGRAMS.test(word));
}

const isPaused = ({ kind, raw }: WrittenObject): boolean =>
  kind === 'CronJob'
    ? typed(raw, 'CronJob').spec?.suspend === true
    : ['suspend', 'paused'].some((field) => fieldAt(raw, ['spec', field]) === true);

const isRunning = (object: WrittenObject | undefined): boolean =>
  object !== undefined && takesBackups(object) && !isPaused(object);

const hasBackupField = (resource: JsonObject): boolean =>
  ['backup', 'backups'].some(
    (field) =>
      (fieldAt(resource, ['spec', field]) ?? null) !== null && fieldAt(resource, ['spec', field, 'enabled']) !== false,
  ) || JSON.stringify(fieldAt(resource, ['spec', 'plugins']) ?? '').includes('barman');

/** Whether the change brings other backups, as a new name or another program does. */
function isReplaced({ namespace }: WrittenObject, { results, live }: Surroundings): boolean {
  const planned = [...live.after.customResources(), ...live.after.mentioning(['CronJob'], namespace, '')];
  const isNew = ({ kind, namespace: its, name }: WrittenObject) => live.before.find(kind, its, name) === undefined;
  const own = results.flatMap(({ after }) => (after?.kind === 'StatefulSet' ? after : []));
  return (
    planned.some((each) => isRunning(each) && isNew(each)) ||
    own.some((set) => isNew(set) && readDatabase(set.raw)?.continuousBackups)
  );
}

export function stoppedBackups({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (before === undefined || outcome === 'unchanged' || outcome === 'refused') return undefined;
  const losesField =
    after !== undefined && resourceOf(before) !== undefined && hasBackupField(before.raw) && !hasBackupField(after.raw);
  const stops = isRunning(before) && (after === undefined ? isGivenUp(applied, surroundings) : isPaused(after));
  if (!(losesField || stops) || isDisposable(before, surroundings) || isReplaced(before, surroundings))
    return undefined;
  // The row of the data that go asks for the acceptance.
  if (
    after === undefined &&
    surroundings.results.every(({ outcome: each }) => each === 'left') &&
    surroundings.results.some(({ before: old }) => old && hasData(old))
  )
    return undefined;
  const details = [detail('loses', 'the backups that it takes: no later write can be restored from them')];
  return { ...breaks('protection', details), internal: { summary: 'takes no more backups' } };
}
