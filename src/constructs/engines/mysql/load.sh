# is_whole and load_backup, for a restore and a verification. They need task-client.sh.
# Also uses the variables FILE and FOLDER, and the functions query and run_client.

is_whole() { gzip -dc "$FOLDER/$FILE" | tail -n 1 | grep -q '^-- Dump completed'; }

# print_part accounts|data. Releases before 1.3.0 wrote all grants before the data, though some need their tables.
print_part() {
  gzip -dc "$FOLDER/$FILE" | LC_ALL=C awk -v wanted="$1" -v part=accounts '
    !/^(CREATE (USER|ROLE)|ALTER USER|GRANT|REVOKE|SET DEFAULT ROLE) / { part = "data" }
    part == wanted { print }
    $0 == "-- Grants of cdk8s-stateful" { part = "accounts" }'
}

#include lock-logins.sh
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
  # A table can be older than that setting.
  { echo '/*!80013 SET sql_require_primary_key = OFF */;'; print_part data; } | run_client > /dev/null
  while IFS= read -r line; do
    case $line in '' | CREATE*) ;; *) apply_grant "$line" ;; esac
  done <<< "$accounts"
  # MySQL has the default roles in CREATE USER, which skips a user that exists. One that is not granted is refused.
  sed -nE 's/^CREATE USER IF NOT EXISTS (.*`) IDENTIFIED WITH .* (DEFAULT ROLE `.*`) REQUIRE .*/ALTER USER \1 \2;/p' \
    <<< "$accounts" | run_client --force || true
}
