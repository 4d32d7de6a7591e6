# The steps of toolkit/dumps/restore-steps.sh that begin and end an attempt. It needs connection.sh and lock-logins.sh, and
# ends when the server answers.
# Also uses the variables FILE, HOST, not_system and state, and the functions end_sessions, query and run_client.

attempt="attempt of $HOSTNAME"

drop_databases() {
  query "SELECT CONCAT('SET foreign_key_checks = 0; DROP DATABASE \`', REPLACE(schema_name, '\`', '\`\`'), '\`;')
    FROM information_schema.schemata WHERE schema_name $not_system" | run_client
}

begin_attempt() {
  query "CREATE DATABASE IF NOT EXISTS restored;
    CREATE TABLE IF NOT EXISTS restored.backup (file varchar(255) PRIMARY KEY, is_whole bool);
    BEGIN; DELETE FROM restored.backup; INSERT INTO restored.backup VALUES ('$attempt', 0); COMMIT"
  if [ "$state" != unfinished ]; then return 0; fi
  end_sessions "user = 'root' AND db IS NOT NULL"
  drop_databases
}

finish_attempt() { query "UPDATE restored.backup SET file = '${FILE//\'/\'\'}', is_whole = 1 WHERE file = '$attempt'"; }

open_logins() {
  found=$(query "SHOW TABLES FROM restored LIKE 'locked'")
  if [ -z "$found" ]; then return 0; fi
  query "SELECT CONCAT('ALTER USER IF EXISTS ', account, ' ACCOUNT UNLOCK;') FROM restored.locked" | run_client
  query 'DROP TABLE restored.locked'
}

echo "Waiting for $HOST."
until query 'SELECT 1' > /dev/null 2>&1; do sleep 2; done
