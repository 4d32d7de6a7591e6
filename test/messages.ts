/**
 * The words of our messages that long tests need, because these messages have no id. messages.test.ts looks for them
 * in src with each commit, so a reworded message is noticed at once, and is mended here.
 */

/** Each fragment, with the end of the path of a file in src that prints it. */
export const FRAGMENTS: { readonly words: string; readonly file: string }[] = [];

function from(words: string, ...files: readonly string[]): string {
  FRAGMENTS.push(...files.map((file) => ({ words, file })));
  return words;
}

/** A tag for a regular expression whose values match literally. Its dot also matches the end of a line. */
export function pattern({ raw }: TemplateStringsArray, ...values: readonly string[]): RegExp {
  const escaped = values.map((value) => value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return new RegExp(String.raw({ raw }, ...escaped), 's');
}

// Restores and imports
export const RESTORED_ALREADY = from(
  'is restored already',
  'exit-if-restored.sh',
  'cassandra/tasks.py',
  'etcd/restore.sh',
  'nats/restore.sh',
  'rabbitmq/restore.sh',
  'search/restore.sh',
  'zookeeper/restore.sh',
);
export const INITIAL_DATA_IGNORED = from(
  'has data, so initialData has no effect',
  'exit-if-restored.sh',
  'etcd/restore.sh',
  'zookeeper/restore.sh',
);
export const BEGINS_AGAIN = from('Beginning again', 'restore-steps.sh', 'imports/steps.sh');
export const ACCOUNTS_UNDECLARED = from('does not have:', 'nats/restore.sh');
export const DUMP_TRUNCATED = from('it is truncated', 'imports/file.sh');
export const SOURCE_WITHOUT_TABLES = from('has no tables', 'imports/steps.sh');
export const ROW_SECURITY_LOST = from('WARNING: Row-level security does not apply to', 'imports/postgresql.sh');
export const NEEDS_SUPERUSER = from('which needs a superuser', 'imports/postgresql.awk');
export const SETTING_LEFT_OUT = from('Left out: the setting', 'imports/postgresql.sh');
export const IMAGE_LACKS_EXTENSION = from('is declared, and the image of the servers lacks it', 'postgresql-check.sh');
export const PSQL_TOO_OLD = from('cannot keep a dump from running commands', 'postgresql-check.sh');
export const SOURCE_RELEASE = from('The source has PostgreSQL', 'postgresql-check.sh');
export const USER_OF_URL = from('the user of the URL', 'imports/mongodb.sh', 'postgresql-check.sh');
export const CANNOT_LIST = from('lacks find or listIndexes', 'imports/mongodb.sh');
export const CANNOT_SELECT = from('lacks SELECT', 'postgresql-unreadable.sql');
export const ROWS_HIDDEN = from('is subject to its row-level security', 'postgresql-unreadable.sql');
export const OBSTACLE_COUNT = from('The first of', 'refusals/imports.ts');

// Backups and archives
export const DUMP_WAITS = from('Waiting for a migration', 'await-migrations.sh');
export const DUMP_GIVES_WAY = from('gives way to a migration', 'await-migrations.sh');
export const BACKUP_IS_EMPTY = from('has no data', 'verify-steps.sh');
export const TABLES_WITH = from('tables with', 'count-rows.sh', 'mysql/verify.sh');
export const REPLAY_ENDED_AT = from('The last transaction ended at', 'replay-wal.sh');
export const REPLAY_PROGRESS = from('The replay has reached', 'dumps/scratch.sh');
export const BACKS_UP_TO_HISTORY = from('Backing up to the history', 'take-backups.sh');
export const HISTORY = from('The history', 'histories.sh');
export const BACKUPS_SINCE = from('backups since', 'histories.sh');
export const WAL_UNTIL = from('and WAL until', 'histories.sh');
export const VERIFIED_HISTORY = from('Verified the history', 'continuous/verify.sh');
export const RESTORED_FROM_HISTORY = from('from the history', 'continuous/restore.sh');
export const RESTORE_PROGRESS = from('of the files', 'continuous/recover.sh');
export const LAST_TRANSACTION = from('Its last transaction:', 'refusals/continuous.ts');
export const HISTORIES_TO_CHOOSE = from('as history in initialData:', 'refusals/continuous.ts');

// Accounts and migrations
export const ACCOUNTS_APPLIED = from('The accounts are as declared', 'mongodb/accounts.js', 'mysql/databases.sh');
export const APPLICATIONS_APPLIED = from(
  'of applications are there',
  'cassandra/databases.sh',
  'rabbitmq/databases.sh',
);
export const PASSWORD_APPLIED = from('has the password of the Secret', 'kafka/databases.sh', 'search/start.sh');
export const PASSWORD_IN_FORCE = from('The new password is in force.', 'valkey/peers.sh');
export const NAMESPACE_MISSING = from('Create that namespace', 'share-logins.sh');
export const OWNER_STAYS = from('belongs to', 'accounts/grants.sql');
export const HAND_OVER_WITH = from('with all objects:', 'accounts/grants.sql');
export const ACCESS_WAITS = from('waits for a transaction that creates tables', 'accounts/access.sql');
export const AWAITS_DECLARATIONS = from('the declared databases', 'await-turn.sh');
export const AWAITS_ROLLOUT = from('the rollout of', 'await-turn.sh');
export const AWAITS_BACKUP = from('the running backup', 'await-turn.sh');
export const FILE_RAN_BEFORE = from('has run before', 'run-files.sh');
export const FILE_CHANGED = from('has changed since it ran', 'run-files.sh');

// Servers
export const AGENT_SILENT = from('does not answer', 'cassandra/tasks.py');
export const RANGES_REPAIRED = from('Repaired the ranges of', 'cassandra/tasks.py');
export const RACK_STAYS = from('racks cannot be changed', 'cassandra/start.sh');
export const MEMBER_TOO_FAR_BEHIND = from('too far behind to catch up', 'mongodb/resync.sh');
export const NO_MEMBER_REMOVED = from('No member was removed', 'mongodb/shrink.sh');
export const STEPPED_DOWN = from('has stepped down', 'mongodb/shrink.js');
export const BINARY_LOG_PURGED = from('needs a binary log that the primary has purged', 'mysql/replica.sh');
export const KEEPS_DATA_UNTIL_COPIED = from('keeps its data until it has a new copy', 'watch-member.sh');
export const REPLACES_DATA = from('replaces its data by a copy', 'watch-member.sh');
export const NO_PATRONI = from('no patroni on its PATH', 'copy-patroni.sh');
export const AWAITS_OTHER_PODS = from('Starting. This server waits', 'failover/member.py');
export const INIT_FILES_IGNORED = from('which nobody would run', 'prepare-steps.sh');
export const PEERS_NOT_ENCRYPTED = from('is not encrypted. That takes a certificate', 'rabbitmq/start.sh');
export const PROMOTED_WITHOUT_SWITCHOVER = from('without a switchover, so this server is promoted', 'valkey/start.sh');
export const ORDER_GUARD_CHECKED = from('the check has passed', 'guards/policies.ts');
export const ORDER_GUARD_WAITS = from('until all pods', 'guards/policies.ts');

// The reading of repositories
export const BROKEN_BEFORE = from('in the old version', 'merge/compare.ts');
export const FILE_NOT_THERE = from('which is not there', 'read-kustomization.ts');
export const LEFT_OUT = from('is left out', 'units/left-out.ts');
export const IS_TEMPLATE = from('it is a template', 'units/left-out.ts');
export const SET_SWITCHED_OFF = from('switch it off', 'units/left-out.ts');
export const VALUES_OF = from('the values of', 'units/left-out.ts');
export const VALUES_ENCRYPTED = from('they are encrypted', 'units/left-out.ts');
export const ADDRESS_IS_NEW = from('the old version does not name', 'fetch/index.ts');
export const INVALID_TAG = from('is not a tag or a digest', 'pull-chart.ts');
export const HOST_SILENT = from('does not answer', 'fetch/failure.ts');

// plan
export const DELETED_WITH_DATA = from('is deleted with its data', 'lost-claims.ts', 'lifecycle/contents.ts');
export const OBJECT_STAYS = from('it stays', 'lifecycle/contents.ts', 'lifecycle/removed.ts');
export const NOT_CREATED_AGAIN = from('cannot create it again', 'lifecycle/deletion.ts');
export const DOWN_TOGETHER = from('are down together', 'set-rollout.ts');
export const MERGE_REPLICAS_LAST = from('merge the rest first', 'own-members.ts', 'servers/members.ts');
export const BEFORE_CHANGE = from('before the change', 'plan-view.ts');
export const AFTER_CHANGE = from('after the change', 'plan-view.ts');
export const FLUX_SUBSTITUTES = from('postBuild of Flux', 'rules/substitution.ts');

// prove and verify
export const SAME_IN_ALL_VERSIONS = from('the same in all', 'proof/upgrade.ts');
export const STANDBY_SURVIVES_DRAINS = from('drains leave a standby ready', 'clauses.ts');
export const AWAITS_MAJORITY = from('waits for a majority', 'guarantees/boot.ts');
export const SCALE_DOWN_BLOCKED = from('block the scale-down of', 'guarantees/rollout.ts');
export const STAYS_IN_WINDOW = from('does not leave it', 'smt/window.ts');
export const NOTHING_REFUTED = from('expected a guarantee to be refuted', 'library/matchers.ts');
export const IMPOSSIBLE_STEP = from('the model cannot take its step', 'verify/behaviour.ts');
export const SUCCESSOR_MISSING = from('leads to a state that is missing', 'verify/closure.ts');
export const START_MISSING = from('a state that the problem starts from is missing', 'verify/closure.ts');
export const STATES_UNREACHABLE = from('of its states cannot be reached', 'verify/closure.ts');
export const STEP_BREAKS_GUARANTEE = from('a step breaks it', 'verify/index.ts');
export const NO_GOOD_END = from('it does not show that runs come to a good end', 'verify/index.ts');

// diagnose and adopt
export const TOO_FEW_NODES = from('servers cannot all be placed', 'causes/database.ts');
export const NO_LOGIN_BEFORE_RESTORE = from('gets no login before', 'causes/database.ts');
export const FIND_THE_FIELD = from('find the field', 'messages/refusals.ts');
export const APPLY_AGAIN = from('again, or repeat the upgrade', 'messages/refusals.ts');
export const TAKE_DATABASE_OUT = from('Take the database out', 'steps/handover.ts');
export const COMMIT_REMOVAL = from('Commit the removal', 'steps/handover.ts');
export const GIVE_OBJECTS_BACK = from('Give the objects back', 'steps/handover.ts');
export const REVERT_COMMITS = from('Revert your commits', 'steps/handover.ts');
export const WRITES_STOP = from('WRITES STOP HERE', 'adoption-text.ts');
export const MD5_PASSWORDS = from(
  'These roles have MD5 passwords, which the new server rejects',
  'postgresql/check.sh',
);
export const SUPERUSER_LOCKED_OUT = from(
  'The superuser cannot log in with the password of the Secret.',
  'postgresql/check.sh',
);
export const EXTENSIONS_MISSING = from('The official image lacks these extensions', 'postgresql/check.sh');
export const OTHER_USERS = from('There are other users', 'redis/check.sh');
export const TO_REPOSITORY = from('to the repository', 'steps/handover.ts');

// The steps of a timeline, which the refuter replays
const STEPS = 'timeline/actions.ts';
export const IS_READY = from(' is ready', STEPS);
export const LOSES_READINESS = from('loses its readiness', STEPS);
export const LOSES_QUORUM = from('has lost its quorum and is not ready any more', STEPS);
export const READY_LONG_ENOUGH = from('minReadySeconds pass for', STEPS);
export const SYNC_STOPS = from('the controller stops', STEPS);
export const WRITE_REFUSED = from('the API server refuses', STEPS);
export const CHECK_OWNER = from('check the owner', STEPS);
