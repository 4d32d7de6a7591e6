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

# apply_grant STATEMENT. A server keeps the grants on a dropped table or column, but does not accept them again.
apply_grant() {
  local statement=$1 error column shorter
  until error=$(query "$statement" 2>&1); do
    error=ERROR${error##*ERROR}
    case $error in
      'ERROR 1146 '* | 'ERROR 1305 '*) echo "Left out a grant on something that is gone: $statement"; return 0 ;;
      'ERROR 1054 '*) column=${error#*\'} && column=${column%\' in \'*} ;;
      *) echo "$error" >&2; return 1 ;;
    esac
    echo "Left out a grant on the column $column, which is gone."
    column=$(sed 's/`/``/g; s/[][\\/.*^$+?(){}|]/\\&/g' <<< "$column")
    shorter=$(sed -E "s/[A-Z]+ \(\`?$column\`?\)/USAGE/g; s/\(\`?$column\`?, /(/g; s/, \`?$column\`?([,)])/\1/g" \
      <<< "$statement")
    if [ "$shorter" = "$statement" ]; then echo "$error" >&2; return 1; fi
    statement=$shorter
  done
}

load_backup() {
  accounts=$(print_part accounts)
  # MariaDB lists PUBLIC among its roles, and refuses to create it.
  sed -n "/^CREATE ROLE IF NOT EXISTS 'PUBLIC';/d; /^CREATE /p" <<< "$accounts" | run_client
  lock_logins
  # Views and routines may need the rights of their definers.
  sed -n '/^GRANT .*\.\* TO /p' <<< "$accounts" | run_client
  print_part data | run_client > /dev/null
  while IFS= read -r line; do
    case $line in '' | CREATE*) ;; *) apply_grant "$line" ;; esac
  done <<< "$accounts"
}
