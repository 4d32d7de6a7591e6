#!/bin/sh
# Checks in the old primary that the official image can take its data.
# Values: data, the data folder; expected_major; debian, the release of both images, or empty for a dump; is_encrypted;
# arguments, a line NAME=VALUE for each parameter of the new server.
set -eu
#include ../../steps/fail.sh
#include connect-old.sh
#include in-each.sh

# The official image has these extensions and no others: https://www.postgresql.org/docs/current/contrib.html
contrib='adminpack, amcheck, autoinc, bloom, btree_gin, btree_gist, citext, cube, dblink, dict_int, dict_xsyn,
  earthdistance, file_fdw, fuzzystrmatch, hstore, insert_username, intagg, intarray, isn, lo, ltree,
  moddatetime, old_snapshot, pageinspect, pg_buffercache, pg_freespacemap, pg_logicalinspect, pg_prewarm,
  pg_stat_statements, pg_surgery, pg_trgm, pg_visibility, pg_walinspect, pgcrypto, pgrowlocks, pgstattuple,
  plpgsql, postgres_fdw, refint, seg, sslinfo, tablefunc, tcn, tsm_system_rows, tsm_system_time, unaccent,
  uuid-ossp, xml2'
use_dump='These steps cannot take them over: restore a dump to a new StatefulDatabase with an image that has them.'

# none FOUND PROBLEM REMEDY fails if something was found.
none() { [ -z "$1" ] || fail "$2: $(echo $1). $3"; }
ask -d postgres -c SELECT > /dev/null || fail 'The superuser cannot log in with the password of the Secret.' \
  'The new server sets that password, so correct the Secret first.'
[ "$(ask -d postgres -c 'SELECT pg_is_in_recovery()')" = f ] || fail 'This server is a standby.'
major=$(cat "$data"/PG_VERSION)
[ "$major" = "$expected_major" ] ||
  fail "The data are those of PostgreSQL $major, not $expected_major. Write that into the label" \
    "app.kubernetes.io/version of the StatefulSet in the input, and run adopt again."
[ ! -L "$data"/pg_wal ] || fail 'pg_wal lies outside of the data directory. Move it there first.'
none "$(ls "$data"/pg_tblspc)" 'There are tablespaces' 'The new pods do not mount them.'
found=$(in_each -c "SELECT extname FROM pg_extension WHERE extname <> ALL ('{$contrib}')")
none "$found" 'The official image lacks these extensions' "$use_dump"
found=$(ask -d postgres -c "SELECT rolname FROM pg_authid
  WHERE rolcanlogin AND rolpassword LIKE 'md5%' AND rolname <> 'postgres'")
none "$found" 'These roles have MD5 passwords, which the new server rejects' \
  "In psql: SET password_encryption = 'scram-sha-256'; and then \\password ROLE"
found=$(ask -d postgres -c "SELECT rolname FROM pg_roles WHERE rolname = 'replicator' AND NOT rolreplication")
none "$found" 'The construct would set the password of your role' 'Rename it.'
found=$(ask -d postgres -c "SELECT DISTINCT datcollate FROM pg_database
  WHERE datcollate !~* '^(C|POSIX|(C|en_US)[.]utf-?8)$'")
none "$found" 'The official image lacks these locales' "$use_dump"
found=$(ask -d postgres -c "SELECT name FROM pg_file_settings
  WHERE sourcefile LIKE '%.auto.conf' AND setting ~ 'bitnami|pgaudit'")
none "$found" 'ALTER SYSTEM has set these to files of the old image' 'Use ALTER SYSTEM RESET.'
found=$(ask -d postgres -c "SELECT name || '=' || setting FROM pg_file_settings WHERE sourcefile LIKE '%.auto.conf'")
found=$(echo "$found" | grep -vxF "$arguments" | cut -d = -f 1 |
  grep -xF "$(echo "$arguments" | cut -d = -f 1)") || true
none "$found" 'ALTER SYSTEM has set these, and the arguments of the new server can override them' \
  'Write the values into parameters in the program, and use ALTER SYSTEM RESET.'
if [ "$is_encrypted" = true ]; then
  found=$(ask -d postgres -c "SELECT DISTINCT usename FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)
    WHERE NOT ssl AND backend_type = 'client backend' AND client_addr <> '127.0.0.1'")
  none "$found" 'These roles are connected without TLS, which the new server rejects' \
    'Change their sslmode.'
fi
if [ -z "$debian" ]; then
  size=$(du -sk "$data" | cut -f 1)
  [ "$(df -Pk "$data" | awk 'NR == 2 { print $4 }')" -gt "$((size * 2))" ] ||
    fail "The dump and the new directory need $((size / 512)) MiB of free space. Grow the PVC."
else
  grep -qx "VERSION_ID=\"$debian\"" /etc/os-release ||
    fail "The image is not Debian $debian, so the new one may sort text in another way."
fi
echo 'The official image can take these data.'
