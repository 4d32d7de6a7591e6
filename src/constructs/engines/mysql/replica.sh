#!/bin/bash
# The steps of an asynchronous replica.
#
#   admit                     creates the account of the replicas on the primary
#   copy                      prints the statements that fill an empty server with a dump of the primary
#   request_copy              writes the position of this replica to the file `outdated`, if it needs a purged log
#   copy_again NUMBER OFFSET  is `copy` for such a replica
#   follow                    gives the running replica the present password and the time limits of its connection
#   blocks                    succeeds if the primary is closed, and needs answers of replicas that start after this one
#
# Variables: DATABASE (prefix of the names of pods and Services), PASSWORD, REPLICATION_PASSWORD. Values:
# replication_user, replicas_file, closed_port, log_table, and those of `ReplicaDialect` in dialects.ts.

set -euo pipefail
#include passwords.sh
#include remote.sh
replication_password() { quoted "$(admin_password replication-password)"; }
errors_only() { grep ^ERROR >&2 || true; }

account_sql() {
  echo "SET sql_mode = ''; CREATE USER IF NOT EXISTS $replication_user@'%' IDENTIFIED BY $(replication_password);
    GRANT REPLICATION SLAVE ON *.* TO $replication_user@'%'"
}
admit() { account_sql | "$client" 2>&1 | errors_only; }

closed_primary=("$DATABASE-0.$SERVICE" -P "$closed_port")
has_successor() { [ "${POD_NAME##*-}" -lt "$(($(cat "$replicas_file") - 1))" ]; }
blocks() { has_successor && remote_sql "${closed_primary[@]}" -e 'DO 0' 2> /dev/null; }

# A closed primary opens when each replica has shown that it is empty, by a lock with its name. The probes pass
# meanwhile, or the controller would not start the next replica.
witness() {
  if ! remote_sql "${closed_primary[@]}" -e '' 2> /dev/null; then rm -f /tmp/local/witness; sleep 2; return; fi
  touch /tmp/local/waits
  if has_successor; then touch /tmp/local/witness; fi
  remote_sql "${closed_primary[@]}" -e "DO GET_LOCK('$POD_NAME', 5); DO SLEEP(50)" 2> /dev/null || true
}

# These tables have no transactions in MariaDB, so a dump during their load has rows that the binary log repeats.
count_time_zones() { remote_sql "$primary" -NBe 'SELECT COUNT(*) FROM mysql.time_zone_name'; }

# The address of the Service stays when the primary restarts. DNS would cache that of its previous pod.
primary=$DATABASE-read-write

copy() {
  echo "This replica is new, and copies $primary." >&2
  # The primary may still run with the template of a single server, which has no such account.
  until account_sql | remote_sql "$primary" 2>&1 | errors_only; do witness; done
  rm -f /tmp/local/witness
  print_copy
}

# is_behind NUMBER OFFSET succeeds if the primary once had that position of its log. This replica then has no write
# that the primary lacks. See asynchronous-logs.sh.
is_behind() { [ "$(remote_sql "$primary" -NBe "SELECT size >= $2 FROM $log_table WHERE number = $1" 2> /dev/null)" = 1 ]; }

has_room() {
  free=$(df -Pk "$DATA" | awk 'NR == 2 { print $4 }')
  [ "$(remote_sql "$primary" -NBe "/*!80000 SET information_schema_stats_expiry = 0 */;
    SELECT SUM(data_length + index_length) * 1.2 / 1024 < $free FROM information_schema.tables")" = 1 ]
}

request_copy() {
  status=$("$client" -E -e "SHOW $replica STATUS" 2> /dev/null)
  [[ $status = *'fatal error 1236'* ]]
  position=$(sed -nE 's/^ *((Master|Source)_Log_File: .*\.|Read_(Master|Source)_Log_Pos: )//p' <<< "$status")
  is_behind $position
  rm -rf "$DATA.new"
  has_room
  echo 'This replica needs a binary log that the primary has purged. It restarts, and copies the primary.'
  echo "$position" > "$DATA/outdated"
}

copy_again() {
  is_behind "$@"
  print_copy
}

print_copy() {
  encrypted=$public_key
  if [ -e /certificates ]; then encrypted=", ${source}_SSL = 1, ${source}_SSL_VERIFY_SERVER_CERT = 0"; fi
  # Set the source before the dump, because a new host resets the position.
  echo "SET sql_mode = ''; $change ${source}_HOST = '$primary', ${source}_USER = '$replication_user',"
  echo "${source}_PASSWORD = $(replication_password)$encrypted;"
  zones=$(count_time_zones)
  remote_dump "$primary" "$position_option"
  if [ "$(count_time_zones)" != "$zones" ]; then
    echo 'The primary has loaded its time zones during the copy. This replica restarts, and copies it again.' >&2
    return 1
  fi
}

follow() {
  # An administrator may have stopped it.
  [ "$("$client" -E -e "SHOW $replica STATUS" | grep -cE '_Running: (Yes|Connecting|Preparing)')" = 2 ]
  trap '"$client" -e "START $replica $threads"' EXIT
  "$client" --binary-mode <<< "SET sql_mode = ''; STOP $replica $threads;
    $change ${source}_PASSWORD = $(replication_password), ${source}_CONNECT_RETRY = 2,
    ${source}_HEARTBEAT_PERIOD = 2$retries" 2>&1 | errors_only
}

"$@"
