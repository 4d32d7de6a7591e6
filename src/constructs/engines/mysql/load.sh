# is_whole and load_backup, for a restore and a verification. They need task-client.sh.

is_whole() { gzip -dc "$FOLDER/$FILE" | tail -n 1 | grep -q '^-- Dump completed'; }

# print_part accounts|data. Releases before 1.3.0 wrote all grants before the data, though some need their tables.
print_part() {
  gzip -dc "$FOLDER/$FILE" | LC_ALL=C awk -v wanted="$1" -v part=accounts '
    !/^(CREATE (USER|ROLE)|ALTER USER|GRANT|REVOKE|SET DEFAULT ROLE) / { part = "data" }
    part == wanted { print }
    $0 == "-- Grants of cdk8s-stateful" { part = "accounts" }'
}

# end_sessions CONDITION
end_sessions() {
  sessions=$(query "SELECT id FROM information_schema.processlist WHERE id <> CONNECTION_ID() AND $1")
  for session in $sessions; do query "KILL $session" 2> /dev/null || true; done
}

# The table `restored.locked` has the accounts to unlock at the end.
lock_logins() {
  is_open="account_locked = 'N'"
  if [ "$client" = mariadb ]; then
    is_open="(user, host) NOT IN (SELECT user, host FROM mysql.global_priv WHERE priv LIKE '%account_locked\":true%')"
  fi
  query "CREATE DATABASE IF NOT EXISTS restored;
    CREATE TABLE IF NOT EXISTS restored.locked (account varbinary(700) PRIMARY KEY);
    REPLACE INTO restored.locked $users AND $is_open;
    SELECT CONCAT('ALTER USER IF EXISTS ', account, ' ACCOUNT LOCK;') FROM restored.locked" | run_client
  end_sessions "EXISTS (SELECT 1 FROM restored.locked WHERE LOCATE(CONCAT(QUOTE(user), '@'), account) = 1)"
}

#include apply-grant.sh
#include access-table.sh

# Users that were declared before the restore have all of their privileges, also those that the backup has revoked.
forget_declared_access() {
  query "$create_access_table; SELECT DISTINCT QUOTE(user), CONCAT('\`', REPLACE(user, '\`', '\`\`'), '\`')
    FROM mysql.user JOIN $access_table ON login = CAST(user AS BINARY) WHERE host = '%' AND user <> ''" |
    while IFS=$'\t' read -r quoted backquoted; do
      if [[ $accounts != *" TO $quoted@'%'"* && $accounts != *" TO $backquoted@\`%\`"* ]]; then continue; fi
      query "REVOKE ALL PRIVILEGES, GRANT OPTION FROM $quoted@'%'"
    done
  query "DELETE FROM $access_table"
}

load_backup() {
  accounts=$(print_part accounts)
  # MariaDB lists PUBLIC among its roles, and refuses to create it.
  sed -n "/^CREATE ROLE IF NOT EXISTS 'PUBLIC';/d; /^CREATE /p" <<< "$accounts" | run_client
  lock_logins
  forget_declared_access
  # Views and routines may need the rights of their definers.
  sed -n '/^GRANT .*\.\* TO /p' <<< "$accounts" | run_client
  print_part data | run_client > /dev/null
  while IFS= read -r line; do
    case $line in '' | CREATE*) ;; *) apply_grant "$line" ;; esac
  done <<< "$accounts"
  # MySQL has the default roles in CREATE USER, which skips a user that exists. One that is not granted is refused.
  sed -nE 's/^CREATE USER IF NOT EXISTS (.*`) IDENTIFIED WITH .* (DEFAULT ROLE `.*`) REQUIRE .*/ALTER USER \1 \2;/p' \
    <<< "$accounts" | run_client --force || true
}
