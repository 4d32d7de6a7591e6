#!/bin/bash
# Applies the passwords of the servers, and the declared databases, roles and grants. It may run again at any time.
#
# Usage: databases.sh CLIENT [REPLICATION_USER]. CLIENT is `mysql` or `mariadb`, and has to connect as an administrator.

set -u
client=$1 failed=0 single="'" double='"'
#include ../../toolkit/logins/declared.sh
#include own-session.sh

# sql WHAT STATEMENTS. In these SQL modes, only quotes need escaping. MariaDB would print a failed statement.
sql() {
  if output=$("$client" -NBr --binary-mode --default-character-set=utf8mb4 2>&1 <<< "$own_session, sql_log_off = ON,
    lock_wait_timeout = 10, sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES' /*M! , wsrep_sync_wait = 1 */;
    $2"); then return 0; fi
  fail "$1" "$(grep ^ERROR <<< "$output")"
}
fail() { echo "$1 is not as declared, which is tried again: $2" >&2; failed=1; false; }
text() { printf "'%s'" "${1//$single/$single$single}"; }

# set_password USER PASSWORD [CREATE]. A password that works stays: setting it empties the server's cache of logins.
set_password() {
  # MariaDB refuses only the statements of an expired login. At the socket, it would take root for root@localhost, and
  # log a denied access.
  if [ "$client $1" != 'mariadb root' ] &&
    MYSQL_PWD=$2 "$client" --no-defaults -S /run/mysqld/mysqld.sock "--user=$1" -e 'DO 1' 2> /dev/null; then return; fi
  if [ -z "$2" ]; then fail "The user $1" 'its password is empty.'; return; fi
  by=$(text "$2")
  # MariaDB keeps statements verbatim for absent servers, so send it a hash. MySQL rewrites statements with passwords:
  # https://mariadb.com/docs/server/reference/plugins/authentication-plugins/authentication-plugin-mysql_native_password
  if [ "$client" = mariadb ]; then
    by="PASSWORD '*$(printf "$(printf %s "$2" | sha1sum | cut -c 1-40 | sed 's/../\\x&/g')" | sha1sum | cut -c 1-40)'"
  fi
  account="$(text "$1")@'%' IDENTIFIED BY $by"
  sql "The user $1" "${3:+CREATE USER IF NOT EXISTS $account;} ALTER USER IF EXISTS $account ACCOUNT UNLOCK"
}

if password=$(cat /accounts/admin/password 2> /dev/null); then set_password root "$password"; fi
if password=$(cat /accounts/admin/replication-password 2> /dev/null); then
  if [ "$client" = mysql ] && [ "$(printf %s "$password" | wc -c)" -gt 32 ]; then
    fail "The user $2" 'MySQL takes a replication-password of at most 32 bytes.'
  else
    set_password "$2" "$password"
  fi
fi

query() { "$client" -NBr --binary-mode --default-character-set=utf8mb4 -e "$own_session; $1"; }

# The entry point of the official images does this, and does not run. It comes before the restore and the logins, which
# may need the zones.
load_time_zones() {
  # All members of Galera run this script, and two loads would empty each other's tables.
  if [ "$client" = mariadb ] && [ "${POD_NAME##*-}" != 0 ]; then return; fi
  if [ "$(query "SELECT COUNT(*) FROM mysql.time_zone_name WHERE name = 'UTC'")" != 0 ]; then return; fi
  converter=$(command -v mariadb-tzinfo-to-sql || command -v mysql_tzinfo_to_sql)
  if [ -z "$converter" ] || [ ! -d /usr/share/zoneinfo ]; then echo 'The image has no time zones.' >&2; return; fi
  "$converter" /usr/share/zoneinfo 2> /dev/null | "$client" "--init-command=$own_session" mysql > /dev/null ||
    fail 'The table of time zones' 'it cannot be loaded.'
}
if [ -e /accounts/declared ]; then load_time_zones; fi

#include restore-state.sh
state=$(restore_state) || exit
case $state,$(declared restore) in unfinished,* | empty,yes)
  echo 'The declared users wait for the restore.'
  exit 1
esac

#include access.sh
if [ -n "$(declared login)" ]; then begin_records && forget_undeclared || exit; fi

# CREATE DATABASE locks an existing database, even with IF NOT EXISTS. Galera would abort its transactions.
while IFS=$tab read -r name _; do
  sql "The database $name" "SELECT 1 FROM information_schema.schemata WHERE schema_name = $(text "$name")
    AND CAST(schema_name AS BINARY) = $(text "$name")" && [ -z "$output" ] &&
    sql "The database $name" "CREATE DATABASE IF NOT EXISTS \"${name//$double/$double$double}\""
done < <(declared database)

# Applications send their password byte for byte, also a newline at its end.
while IFS=$tab read -r user role key; do
  password=$(cat "/accounts/$key" 2> /dev/null && echo .) || continue
  forget_if_dropped "$user" && set_password "$user" "${password%.}" create && inherit_access "$user" "$role" || continue
  while IFS=$tab read -r name access; do apply_access "$user" "$name" "$access"; done < <(grants_of "$user")
done < <(declared login)

while IFS=$tab read -r user; do
  sql "The user $user" "ALTER USER IF EXISTS $(text "$user")@'%' ACCOUNT LOCK"
done < <(locked_users)

if [ "$failed" = 0 ]; then echo 'The accounts are as declared.'; fi
exit "$failed"
