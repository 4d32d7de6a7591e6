/** The scripts and the annotation by which PostgreSQL follows another database. See follow.py. */
import { CERTIFICATES_VOLUME } from '../../../../manifest/annotations';
import { formatAssignments } from '../../../../manifest/assignments';
import {
  BEHIND_SESSION,
  FOLLOWER_MAX_LAG,
  FOLLOWING_ANNOTATION,
  FOLLOWS_ANNOTATION,
  STOPPED_SESSION,
} from '../../../../manifest/follows';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { PINNED, script } from '../../../scripts/script';
import { addLiveFiles } from '../../../toolkit/server/configuration';
import { ZONE_VALUES } from '../../../toolkit/server/zone';
import { refuse } from '../../../validation/refuse';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { LIBC_FILE, REPOSITORY_VALUES, RESTORE_MARK } from '../continuous/continuous-backups';
import { placeOf, sourceRepository } from '../continuous/repository';
import { PostgresqlOptions } from '../options';
import { MAX_WAL_SENDERS, PEER_TIMEOUT } from '../parameters';
import { CERTIFICATES, PORT, REPLICAS_FILE } from '../paths';

export const FOLLOW_SCRIPT = 'follow.py';
const BUCKET_SCRIPT = 'follow-bucket.sh';
export const FOLLOWER_FILES = [FOLLOW_SCRIPT, BUCKET_SCRIPT];

/** A follower of a bucket does not know the generated passwords of its source. */
export const logsInByCertificate = ({ follows, generatedCredentials }: DatabaseRequest): boolean =>
  follows?._backups !== undefined && generatedCredentials === true;

/** With Patroni's defaults: https://www.postgresql.org/docs/current/hot-standby.html#HOT-STANDBY-ADMIN */
const LIMITS = {
  max_connections: 100,
  max_locks_per_transaction: 64,
  max_prepared_transactions: 0,
  max_wal_senders: MAX_WAL_SENDERS,
  max_worker_processes: 8,
};

export const standbyLimitsOf = ({ parameters = {} }: PostgresqlOptions): { [name: string]: number } =>
  Object.fromEntries(Object.entries(LIMITS).map(([name, value]) => [name, Number(parameters[name] ?? value)]));

export function addFollowerScripts(workload: StatefulWorkload, { failover, upgradeFrom }: PostgresqlOptions): void {
  if (failover?.image !== undefined) {
    const why = 'the Patroni of another image may not keep a follower apart from the standbys of its source';
    refuse(
      workload,
      'a follower or its source has failover.image',
      why,
      'Write image instead, so that Patroni is copied',
    );
  }
  if (upgradeFrom !== undefined) {
    const why = 'a follower cannot go on across a major upgrade';
    refuse(
      workload,
      'a follower or its source has upgradeFrom',
      why,
      'Remove the follower, and add one after the upgrade',
    );
  }
  const follow = script('postgresql/follower/follow.py', {
    PINNED,
    PORT,
    PEER_TIMEOUT,
    CERTIFICATES,
    CERTIFICATES_VOLUME,
    REPLICAS_FILE,
    FOLLOWS_ANNOTATION,
    FOLLOWING_ANNOTATION,
    STOPPED_SESSION,
    BEHIND_SESSION,
    MAX_LAG: FOLLOWER_MAX_LAG,
    ZONE_FILE: ZONE_VALUES.zone_file,
    ZONE_LABEL: ZONE_VALUES.zone_label,
  });
  addLiveFiles(workload, { [FOLLOW_SCRIPT]: follow });
}

/** A source that is a database gets its annotation when the two are connected. */
export function followBucket(workload: StatefulWorkload, request: DatabaseRequest): void {
  if (request.follows?._backups === undefined) return;
  const source = sourceRepository(workload.name, request)!;
  const certificates = logsInByCertificate(request) ? 'yes' : undefined;
  const facts = { place: placeOf(source), history: source.history, certificates, takeover: request.takeover };
  workload.metadata.addAnnotation(FOLLOWS_ANNOTATION, formatAssignments(facts));
  const values = { ...REPOSITORY_VALUES, pinned: PINNED, restore_mark: RESTORE_MARK, libc_file: LIBC_FILE };
  addLiveFiles(workload, { [BUCKET_SCRIPT]: script('postgresql/follower/follow-bucket.sh', values) });
}
