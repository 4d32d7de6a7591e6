#!/bin/bash
# Writes all databases and users to a new file, and deletes the oldest backups.
#
# Variables: KEEP, and those of connection.sh. Values: exporter_account, local_user.

#include connection.sh
#include ../shared/backup-files.sh
#include ../shared/await-server.sh

await_server sql 'SELECT 1'

# print_accounts QUERY FUNCTION prints accounts and their rights as SQL, which does not change existing accounts. The
# function prints the statement that creates `account`.
print_accounts() {
  accounts=$(sql "$1")
  while read -r account; do
    if [ -z "$account" ]; then continue; fi
    "$2"
    sql "SHOW GRANTS FOR $account" | sed 's/$/;/'
  done <<< "$accounts"
}
print_role() { echo "CREATE ROLE IF NOT EXISTS $account;"; }
print_user() { sql "$show_user $account" | sed 's/^CREATE USER/CREATE USER IF NOT EXISTS/; s/$/;/'; }

# The queries leave out the accounts of the server and of this library. One may be named like the user id.
users="SELECT CONCAT(QUOTE(user), '@', QUOTE(host)) FROM mysql.user WHERE CONCAT(user, '@', host)
  NOT IN ('$exporter_account', '$local_user@localhost', '$UID@localhost')"
if [ "$client" = mysql ]; then
  dump=(mysqldump --set-gtid-purged=OFF --no-tablespaces)
  roles=
  # Roles are locked users. They come first, because they have to exist before they can be granted.
  users="$users AND user NOT IN ('root', 'replication', 'mysql', 'mysql.infoschema', 'mysql.session', 'mysql.sys')
    ORDER BY account_locked DESC"
  # Password hashes contain bytes that are not valid text.
  show_user='/*!80017 SET print_identified_with_as_hex = ON */; SHOW CREATE USER'
else
  dump=(mariadb-dump)
  roles="SELECT QUOTE(user) FROM mysql.user WHERE is_role = 'Y'"
  users="$users AND is_role = 'N' AND user NOT IN ('root', 'mysql', 'mariadb.sys')"
  show_user='SHOW CREATE USER'
fi

found=$(sql "SELECT schema_name FROM information_schema.schemata WHERE schema_name $not_system")
if [ -z "$found" ]; then
  echo "$NAME has no databases yet."
  exit 0
fi
mapfile -t databases <<< "$found"
begin_backup .sql.gz
{
  if [ -n "$roles" ]; then print_accounts "$roles" print_role; fi
  print_accounts "$users" print_user
  "${dump[@]}" "${options[@]}" --single-transaction --routines --events --hex-blob --skip-add-locks \
    --databases "${databases[@]}"
} | gzip > "$new"
finish_backup
