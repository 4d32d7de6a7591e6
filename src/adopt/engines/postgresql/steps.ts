/** The scripts that take the data folder of Bitnami's PostgreSQL to the official image, and back. */
import { shellWord } from '../../../advice/kubectl';
import { IN_THE_LABEL } from '../shared/same-server';

/** The old server, as scripts in its container see it. */
export interface OldServer {
  /** The mount of the claim, and the data folder. */
  readonly volume: string;
  readonly data: string;
  readonly port: string;
  /** The variables that may have the password of the superuser, or its file in NAME_FILE. */
  readonly passwords: readonly string[];
  readonly major: number;
}

/** The new server. */
export interface Target {
  readonly major: number;
  /** The release of Debian whose C library both images have. Without one, the data are dumped. */
  readonly debian?: number;
  readonly isEncrypted: boolean;
  /** Its arguments, which override ALTER SYSTEM. In the old server, ALTER SYSTEM overrode them. */
  readonly parameters: { readonly [name: string]: string };
}

/** The file on the claim with the identifier of the database and the position of its last checkpoint. */
const MARK = 'stopped-at';

export const FAIL = 'fail() { echo "$*" >&2; exit 1; }';

export const oldConnection = ({ port, passwords }: OldServer): string => String.raw`set -eu
${FAIL}
for name in ${passwords.join(' ')}; do
  PGPASSWORD=$(printenv "$name" || cat "$(printenv "${'$'}{name}_FILE")" 2> /dev/null) && break
done
export PGPASSWORD PGHOST=127.0.0.1 PGPORT=${shellWord(port)} PGUSER=postgres
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@" < /dev/null; }`;

/** Runs psql in each database. In PGDATABASE, no name is taken for a connection string. */
export const IN_EACH = String.raw`in_each() {
  databases=$(ask -d postgres -c 'SELECT datname FROM pg_database WHERE datallowconn ORDER BY datname') || exit 1
  printf '%s\n' "$databases" | while IFS= read -r database; do PGDATABASE=$database ask "$@" || exit 1; done
}`;

/** https://www.postgresql.org/docs/current/contrib.html: the official image has these and no others. */
const CONTRIB = (
  'adminpack amcheck autoinc bloom btree_gin btree_gist citext cube dblink dict_int dict_xsyn ' +
  'earthdistance file_fdw fuzzystrmatch hstore insert_username intagg intarray isn lo ltree moddatetime old_snapshot ' +
  'pageinspect pg_buffercache pg_freespacemap pg_logicalinspect pg_prewarm pg_stat_statements pg_surgery pg_trgm ' +
  'pg_visibility pg_walinspect pgcrypto pgrowlocks pgstattuple plpgsql postgres_fdw refint seg sslinfo tablefunc tcn ' +
  'tsm_system_rows tsm_system_time unaccent uuid-ossp xml2'
).split(' ');

const NO_WAY =
  'These steps cannot take them over: restore a dump to a new StatefulDatabase with an image that has them.';

/** The construct sets the last two, unless the program does. */
const argumentsOf = ({ parameters }: Target): string =>
  shellWord(
    [...Object.entries(parameters).map((each) => each.join('=')), 'max_wal_size=', 'wal_keep_size='].join('\n'),
  );

export const checkScript = (old: OldServer, target: Target): string => String.raw`${oldConnection(old)}
${IN_EACH}
none() { [ -z "$1" ] || fail "$2: $(echo $1). $3"; }
ask -d postgres -c SELECT > /dev/null || fail 'The superuser cannot log in with the password of the Secret.' \
  'The new server sets that password, so correct the Secret first.'
[ "$(ask -d postgres -c 'SELECT pg_is_in_recovery()')" = f ] || fail 'This server is a standby.'
major=$(cat ${shellWord(old.data)}/PG_VERSION)
[ "$major" = ${old.major} ] ||
  fail "The data are those of PostgreSQL $major, not ${old.major}. Write that ${IN_THE_LABEL}, and run adopt again."
[ ! -L ${shellWord(old.data)}/pg_wal ] || fail 'pg_wal lies outside of the data folder. Move it there first.'
none "$(ls ${shellWord(old.data)}/pg_tblspc)" 'There are tablespaces' 'The new pods do not mount them.'
found=$(in_each -c "SELECT extname FROM pg_extension WHERE extname <> ALL ('{${CONTRIB.join(',')}}')")
none "$found" 'The official image lacks these extensions' '${NO_WAY}'
found=$(ask -d postgres -c "SELECT rolname FROM pg_authid
  WHERE rolcanlogin AND rolpassword LIKE 'md5%' AND rolname <> 'postgres'")
none "$found" 'These roles have MD5 passwords, which the new server refuses' \
  "In psql: SET password_encryption = 'scram-sha-256'; and then \\password ROLE"
found=$(ask -d postgres -c "SELECT rolname FROM pg_roles WHERE rolname = 'replicator' AND NOT rolreplication")
none "$found" 'The construct would set the password of your role' 'Rename it.'
found=$(ask -d postgres -c "SELECT DISTINCT datcollate FROM pg_database
  WHERE datcollate !~* '^(C|POSIX|(C|en_US)[.]utf-?8)$'")
none "$found" 'The official image lacks these locales' '${NO_WAY}'
found=$(ask -d postgres -c "SELECT name FROM pg_file_settings
  WHERE sourcefile LIKE '%.auto.conf' AND setting ~ 'bitnami|pgaudit'")
none "$found" 'ALTER SYSTEM has set these to files of the old image' 'Use ALTER SYSTEM RESET.'
arguments=${argumentsOf(target)}
found=$(ask -d postgres -c "SELECT name || '=' || setting FROM pg_file_settings WHERE sourcefile LIKE '%.auto.conf'")
found=$(echo "$found" | grep -vxF "$arguments" | cut -d = -f 1 |
  grep -xF "$(echo "$arguments" | cut -d = -f 1)") || true
none "$found" 'ALTER SYSTEM has set these, and the arguments of the new server would override them' \
  'Write the values into parameters in the program, and use ALTER SYSTEM RESET.'${
    target.isEncrypted
      ? String.raw`
found=$(ask -d postgres -c "SELECT DISTINCT usename FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)
  WHERE NOT ssl AND backend_type = 'client backend' AND client_addr <> '127.0.0.1'")
none "$found" 'These roles are connected without TLS, which the new server refuses' \
  'Change their sslmode.'`
      : ''
  }${
    target.debian === undefined
      ? String.raw`
size=$(du -sk ${shellWord(old.data)} | cut -f 1)
[ "$(df -Pk ${shellWord(old.data)} | awk 'NR == 2 { print $4 }')" -gt "$((size * 2))" ] ||
  fail "The dump and the new folder need $((size / 512)) MiB of free space. Enlarge the claim."`
      : String.raw`
grep -qx 'VERSION_ID="${target.debian}"' /etc/os-release ||
  fail 'The image is not Debian ${target.debian}, so the new one may sort text in another way.'`
  }
echo 'The official image can take these data.'
`;

/**
 * At SIGTERM the server waits for its clients until it is killed. SIGINT ends their sessions, and writes a checkpoint.
 */
export const hurry = ({ data }: OldServer): string => `pg_ctl stop -D ${shellWord(data)} -m fast`;

export const mark = (folder: string): string => String.raw`LC_ALL=C pg_controldata -D ${folder} > /volume/${MARK}.new
grep -E '^(Database system identifier|Database cluster state|Latest checkpoint location):' /volume/${MARK}.new
sync -f /volume
mv /volume/${MARK}.new /volume/${MARK}
sync /volume`;

/** Bitnami's image takes a missing folder for a new database. With a file in its place, it fails instead. */
export const BLOCK = 'echo "The data are in $new." > "$DATA"';

/** On a shared claim, another database may have the folder. */
export const trialScript = (folder: string): string => `[ ! -e /volume/${folder} ] ||
  fail 'The claim has a folder ${folder} already, perhaps of another database. Give each one a subPath first.'`;

/** @param folder the data folder of the new server, within the volume */
export const moveScript = (folder: string, user: number): string => String.raw`${FAIL}
new=/volume/${folder}
if [ -s "$DATA/PG_VERSION" ]; then
  [ ! -e "$new" ] || fail "Both $DATA and $new exist. Nothing was changed."
  mkdir -p "$(dirname "$new")"
  mv "$DATA" "$new"
fi
[ -s "$new/PG_VERSION" ] || fail "There is no database in $DATA or $new. Nothing was changed."
${BLOCK}
# Bitnami's image keeps this file outside of the volume.
touch "$new/postgresql.conf"
chown -R ${user}:${user} "$new"
chown ${user}:${user} /volume "$(dirname "$new")"
${mark('"$new"')}`;

/** @param owner such as `1001:1001` */
export const moveBackScript = (folder: string, owner: string): string => String.raw`${FAIL}
new=/volume/${folder}
if [ ! -d "$DATA" ] && [ -s "$new/PG_VERSION" ]; then
  rm -f "$DATA"
  mv "$new" "$DATA"
fi
[ -s "$DATA/PG_VERSION" ] || fail "There is no database in $DATA or $new. Nothing was changed."
chown -R ${owner} "$DATA"
chown ${owner} /volume
${mark('"$DATA"')}`;

export const NEW_CONNECTION = String.raw`set -eu
${FAIL}
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 -U postgres -h /var/run/postgresql "$@" < /dev/null; }`;

/** A server that has the identifier of the stopped one, and has passed its last checkpoint, has all of its commits. */
export const proofScript = (connect: string, volume: string): string => String.raw`${connect}
stopped() { sed -n "s/^$1: *//p" ${shellWord(volume)}/${MARK}; }
identifier=$(stopped 'Database system identifier')
position=$(stopped 'Latest checkpoint location')
same=$(ask -d postgres -c "SELECT system_identifier::text = '$identifier' AND pg_current_wal_lsn() >= '$position'
  FROM pg_control_system()")
[ "$same" = t ] || fail 'This is NOT the database that was stopped.'
echo "This is the database $identifier, and it goes on from $position, where it was stopped."
`;
