#!/bin/bash
# Imports a dump or a server into an empty MySQL or MariaDB. Foreign SQL runs in a session of the owner, who so becomes
# the definer of all views, triggers, routines and events. The client runs none of its own commands, and sends no file.
#
# Variables: those of steps.sh and ../mysql/connection.sh. Values: client, dump, and those of ../mysql/task-client.sh.

#include ../mysql/connection.sh
#include ../mysql/lock-logins.sh
#include ../mysql/attempt.sh
#include steps.sh

filter=$(cat << 'AWK'
#include mysql.awk
AWK
)
describe_errors=$(cat << 'AWK'
#include mysql-errors.awk
AWK
)
list_dumped() { print_file | WANTED='' LC_ALL=C awk "$filter"; }

# Some certificates lack the host name, such as those of Cloud SQL. The client of MariaDB always verifies it.
verifies_only_ca() { [[ -n $authority && $client = mysql && "&${url_options^^}&" = *'&SSL-MODE=VERIFY_CA&'* ]]; }

# at_source PROGRAM ARGUMENT...
at_source() {
  local host=$url_hosts port=3306 more=()
  if [[ $host =~ (.*):([0-9]+)$ ]]; then host=${BASH_REMATCH[1]} port=${BASH_REMATCH[2]}; fi
  if verifies_only_ca; then
    more=("--ssl-ca=$authority" --ssl-mode=VERIFY_CA)
  elif [ -n "$authority" ]; then
    more=("--ssl-ca=$authority" "$verify")
  elif [ "$client" = mariadb ]; then
    more=(--skip-ssl-verify-server-cert)
  fi
  MYSQL_PWD=$url_password "$1" --no-defaults --protocol=tcp "--host=${host//[][]/}" "--port=$port" "--user=$url_user" \
    "${more[@]}" --default-character-set=utf8mb4 "${@:2}"
}

# mysqldump 9.7 prints an error if it may not read the masking policies, also of a release that has none, and goes on.
dump_server() {
  if [ "$client" = mysql ]; then set -- "$@" --set-gtid-purged=OFF --loose-column-statistics=0; fi
  { at_source "$dump" "$@" --single-transaction --routines --events --hex-blob --no-tablespaces --max-allowed-packet=1G \
    --databases -- "$source_database" 2>&1 >&3 | sed /column_masking_policy/d >&2; } 3>&1
}

backquote() { printf '`%s`' "${1//\`/\`\`}"; }

# databases.sh gives the owner its declared password, and unlocks it. In GRANT, _ and % are wildcards.
create_database() {
  account="$(backquote "$owner")@'%'" password=$(new_password)
  query "CREATE DATABASE IF NOT EXISTS $(backquote "$database");
    CREATE USER IF NOT EXISTS $account ACCOUNT LOCK; ALTER USER $account IDENTIFIED BY '$password' ACCOUNT UNLOCK;
    GRANT ALL ON $(backquote "$(sed 's/[\\_%]/\\&/g' <<< "$database")").* TO $account"
  # Another server of Galera may not have the password yet.
  await_server as_owner -e ''
}

# Writes the schema and one row of each table to the file `sample`, and prints what the user cannot read.
sample_server() {
  if [ -n "$url_options" ] && ! verifies_only_ca; then
    echo 'The options in the URL are ignored. To require TLS, write caConfigMapName.' >&2
  fi
  size=$(at_source "$client" -NB "--database=$source_database" -e 'SELECT COALESCE(SUM(data_length + index_length), 0) DIV 1048576
    FROM information_schema.tables WHERE table_schema = DATABASE()')
  warn_of_size "$size"
  dump_server --force '--where=1 LIMIT 1' > "$work/sample" 2> "$work/errors" || sed '/^$/d; /[Ww]arning\|WARNING/d' "$work/errors"
}

# A failure without an obstacle, such as a lost connection, is left to the import itself.
check_database() {
  if [ "$INITIAL_DATA" = server ]; then sample_server; fi
  create_database
  export HEADS=$work/heads
  if [ "$INITIAL_DATA" = server ]; then cat "$work/sample"; else print_file; fi |
    IS_TRIAL=yes WANTED=$source_database LC_ALL=C awk "$filter" |
    LC_ALL=C awk '{ print; print substr($0, 1, 200) > ENVIRON["HEADS"] }' |
    as_owner --force --comments --local-infile=0 > /dev/null 2> "$work/errors" || true
  LC_ALL=C awk "$describe_errors" "$work/errors"
  query "ALTER USER $account ACCOUNT LOCK; DROP DATABASE $(backquote "$database")"
}

import_database() {
  create_database
  if [ "$INITIAL_DATA" = server ]; then dump_server; else print_file; fi |
    WANTED=$source_database LC_ALL=C awk "$filter" | as_owner --comments --local-infile=0 > /dev/null
  query "ALTER USER $account ACCOUNT LOCK"
}
as_owner() { MYSQL_PWD=$password run_client "--user=$owner" "--database=$database" "$@"; }

count_imported() {
  run_client "--database=$database" <<< "SELECT COUNT(*) FROM information_schema.tables
    WHERE table_schema = DATABASE() AND table_type <> 'VIEW'"
}

# The lock also ends the session of an earlier attempt.
begin_import() { lock_logins; begin_attempt; }

abandon_import() {
  if [ "$(query 'SELECT file FROM restored.backup')" != "$attempt" ]; then return 0; fi
  query "ALTER USER IF EXISTS $(backquote "$owner")@'%' ACCOUNT LOCK"
  drop_databases
  query 'DELETE FROM restored.backup'
  open_logins
}

import_data mysql mariadb mysql2
