# Shuts all clients out of a restore. It needs task-client.sh.
# Also uses the variable users, and the functions query and run_client.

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
