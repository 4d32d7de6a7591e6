#!/bin/bash
# Writes all databases and users to a new file, and deletes the oldest backups.
#
# Variables: KEEP, and those of connection.sh. Values: write_service (the suffix of the Service for writes).

#include connection.sh
#include access-table.sh
#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh
#include ../../toolkit/dumps/new-mark.sh
#include ../../scripts/library/await-server.sh
#include ../../toolkit/dumps/await-migrations.sh
#include yield-to-migrations.sh
# With ANSI_QUOTES, only a server with that mode could read the grants.
own_session="$own_session, sql_mode = ''"

await_server query 'SELECT 1'
state=$(restore_state)
require_restored "$state"
found=$(query "SELECT schema_name FROM information_schema.schemata WHERE schema_name $not_system")
if [ -z "$found" ]; then
  echo "$NAME has no databases yet."
  exit 0
fi
mapfile -t databases <<< "$found"

# The servers share no identifier that a new database would lack, so the first backup writes one.
table=mysql.cdk8s_stateful_history
write_mark() {
  query_primary "
    CREATE TABLE IF NOT EXISTS $table (id int PRIMARY KEY, mark varchar(64)) ENGINE = InnoDB;
    INSERT IGNORE INTO $table VALUES (1, '$(new_mark)'); SELECT mark FROM $table"
}
history=$(query "SELECT mark FROM $table" 2> /dev/null) || true
if [ -z "$history" ]; then history=$(write_mark) || true; fi
began=$(query "SET time_zone = '+00:00'; SELECT COALESCE(DATE_FORMAT(MIN(create_time), '%Y%m%d%H%i%s'), '')
  FROM information_schema.tables")

roles=
if [ "$client" = mysql ]; then
  dump=(mysqldump --set-gtid-purged=OFF --no-tablespaces)
  # mariadb-dump lifts the time limit by itself. Old releases of mysqldump lack the option.
  if [[ $("${dump[0]}" --help) = *--init-command* ]]; then dump+=("--init-command=$own_session"); fi
  # Roles are locked users. They come first, because another user may have one as its default.
  accounts=$(query "$users ORDER BY account_locked DESC")
  # Password hashes contain bytes that are not valid text.
  show_user='/*!80017 SET print_identified_with_as_hex = ON */; SHOW CREATE USER'
else
  dump=(mariadb-dump)
  roles=$(query "SELECT QUOTE(user) FROM mysql.user WHERE is_role = 'Y'")
  accounts=$(query "$users")
  show_user='SHOW CREATE USER'
fi

# for_accounts STATEMENT ACCOUNTS prints the answers as statements.
for_accounts() { sed -n "s|..*|$1 &;|p" <<< "$2" | run_client | sed 's/$/;/'; }

print_access_records() {
  found=$(query "SHOW TABLES FROM mysql LIKE '${access_table#*.}'")
  if [ -z "$found" ]; then return 0; fi
  echo "$create_access_table;"
  query "SELECT CONCAT('REPLACE INTO $access_table VALUES (X''', HEX(login), ''', X''', HEX(db), ''', ',
    QUOTE(access), ');') FROM $access_table"
}

print_dump() {
  sed -n "/^'PUBLIC'\$/d; s/..*/CREATE ROLE IF NOT EXISTS &;/p" <<< "$roles"
  for_accounts "$show_user" "$accounts" | sed 's/^CREATE USER/CREATE USER IF NOT EXISTS/'
  "${dump[@]}" "${options[@]}" --single-transaction --routines --events --hex-blob --skip-add-locks \
    --max-allowed-packet=1G --databases "${databases[@]}" &
  await_dump "$!" "$new.yielded"
  print_access_records
  echo '-- Grants of cdk8s-stateful'
  for_accounts 'SHOW GRANTS FOR' "$roles"$'\n'"$accounts"
  echo '-- Dump completed'
}

await_migrations
begin_backup .sql.gz
while true; do
  # In the background, so that `set -e` holds within it.
  (print_dump | gzip > "$new") &
  if wait "$!"; then break; fi
  await_turn "$new.yielded"
done
rm -f "$new.yielded"
finish_backup
