#!/bin/bash
# Keeps a server in its group. If a group exists, the server joins it. Otherwise the servers compare their transactions,
# and the one with the most starts the group, as an administrator would do after a crash of all servers. The script also
# points the proxy in the same pod to the current primary.
#
# Variables: LOG_BYTES (the space for binary logs, optional), POD_IP (not in pods of releases before 1.2.0), and those
# of start.sh. Values: replicas_file.

umask 077
#include member-state.sh
#include passwords.sh

# Pass SQL on stdin: arguments show in the process list.
local_sql() { mysql -NB <<< "$1"; }
query_peer() {
  MYSQL_PWD=$password timeout 10 mysql --no-defaults -u replication --connect-timeout=3 -h "$1" -P 3307 \
    -NBe "$state_query" 2> /dev/null
}
address_of() { timeout 3 getent hosts "$1" | { read -r found _ && echo "$found"; }; }

# Members read the stored password for each new connection. One in START GROUP_REPLICATION could not change later.
read_password() {
  present=$(admin_password replication-password "$REPLICATION_PASSWORD")
  if [ "${password+=}$password" = "=$present" ] || [ "$state" = RECOVERING ]; then return; fi
  # databases.sh refuses such a password too, and logs why.
  if [ "$(printf %s "$present" | wc -c)" -gt 32 ] && [ -n "$password" ]; then return; fi
  local_sql "SET sql_mode = ''; CHANGE REPLICATION SOURCE TO SOURCE_USER = 'replication',
    SOURCE_PASSWORD = $(quoted "$present") FOR CHANNEL 'group_replication_recovery'" && password=$present
}

# A server outside the group misses a change of the password, and the members could not connect to it.
set_own_password() {
  if [ -z "$password" ] || query_peer 127.0.0.1 > /dev/null; then return; fi
  local_sql "SET GLOBAL super_read_only = OFF; SET sql_log_bin = OFF, sql_mode = '';
    ALTER USER replication@'%' IDENTIFIED BY $(quoted "$password")"
  local_sql 'SET GLOBAL super_read_only = ON'
}

# start_group_replication ON|OFF. With ON, it bootstraps the group.
start_group_replication() {
  # The administrator's override counts for one start.
  rm -f /var/lib/mysql/first
  if [ "$state" = ERROR ]; then local_sql 'STOP GROUP_REPLICATION'; fi
  # A new server clones a donor if it lacks more than 1000 transactions. Existing servers replay the binary log.
  if [ -z "$transactions" ]; then local_sql 'SET GLOBAL group_replication_clone_threshold = 1000'; fi
  local_sql "SET GLOBAL group_replication_group_seeds = '$seeds', GLOBAL group_replication_bootstrap_group = $1;
    START GROUP_REPLICATION"
  local_sql 'SET GLOBAL group_replication_bootstrap_group = OFF'
}

find_group() {
  # Relay logs are not synced, and relay_log_recovery leaves out those of a group. The applier has executed what it
  # could read. 13121 is ER_REPLICA_RELAY_LOG_READ_FAILURE.
  if [ "$(local_sql "SELECT COUNT(*) > 0 FROM (
  SELECT CHANNEL_NAME, LAST_ERROR_NUMBER FROM performance_schema.replication_applier_status_by_coordinator UNION
  SELECT CHANNEL_NAME, LAST_ERROR_NUMBER FROM performance_schema.replication_applier_status_by_worker
) errors WHERE CHANNEL_NAME = 'group_replication_applier' AND LAST_ERROR_NUMBER = 13121")" = 1 ]; then
    echo 'A power cut has damaged the end of the relay log, which is deleted. The group has those transactions.'
    local_sql "STOP GROUP_REPLICATION; RESET REPLICA FOR CHANNEL 'group_replication_applier'"
    return
  fi
  set_own_password
  # DNS may have cached the address of the previous pod. The members could not connect back to this server.
  if [ -n "$POD_IP" ] && ! timeout 3 getent ahosts "$POD_HOST" | grep -qwF "$POD_IP"; then
    if [ "$((round++ % 30))" = 0 ]; then echo "Waiting until $POD_HOST leads to $POD_IP."; fi
    return
  fi
  ordinal=${POD_NAME##*-}
  replicas=$(cat "$replicas_file")
  seeds='' running='' answered=1 ahead=
  for other in $(seq 0 $((replicas - 1))); do
    host="$DATABASE-$other.$SERVICE"
    if [ "$other" = "$ordinal" ] || ! answer=$(query_peer "$host"); then continue; fi
    IFS=$'\t' read -r peer_state peer_primary peer_transactions <<< "$answer"
    # Only members that answer are seeds: the address of a deleted pod would use up the time for joining.
    if [ "$peer_primary" != - ]; then running=$host seeds="$seeds${seeds:+,}$host:3307"; fi
    # Skip a member without a majority: it leaves its group soon.
    if [ "$peer_state" != OFFLINE ] && [ "$peer_state" != ERROR ]; then continue; fi
    answered=$((answered + 1))
    # With equal GTID sets, the lowest ordinal wins.
    if [ "$(local_sql "SELECT GTID_SUBSET('$peer_transactions', '$transactions')
      AND ($ordinal < $other OR NOT GTID_SUBSET('$transactions', '$peer_transactions'))")" != 1 ]; then
      ahead="$DATABASE-$other"
    fi
  done
  if [ -n "$running" ]; then
    echo "$running is in the group: this server joins it."
    start_group_replication OFF
  elif [ "$answered" = "$replicas" ] && [ -z "$ahead" ] || [ -e /var/lib/mysql/first ]; then
    echo 'This server founds the group: it has all that the others have.'
    start_group_replication ON
  elif [ "$((round++ % 30))" = 29 ]; then
    if [ -z "$transactions" ]; then
      echo 'This server is new. It waits for one that has data, or until all servers are there and new.'
    elif [ -n "$ahead" ]; then
      echo "No server is in the group. $ahead has no less than this one, and founds it when all $replicas servers" \
        'answer.'
    else
      echo "No server is in the group, and $answered of $replicas answer. This one has all that they have. If the" \
        'others never come back, let it go on without them, and delete their claims:' \
        "kubectl exec $POD_NAME -- touch /var/lib/mysql/first"
    fi
  fi
}

# Sends a command to the admin port of HAProxy.
proxy_command() {
  if exec 3<> /dev/tcp/127.0.0.1/3308; then echo "$1" >&3; read -r -t 3 -d '' <&3; exec 3>&-; fi 2> /dev/null
}

# Resolves the name of the primary each time. If DNS is away, the same primary keeps its last address.
point_proxy() {
  if [ "$primary" != "$proxied_primary" ]; then
    proxy_command 'set server primary/server state maint; shutdown sessions server primary/server'
    proxied_primary=$primary address=
  fi
  if [ "$primary" = - ]; then return; fi
  if resolved=$(address_of "$primary"); then address=$resolved; fi
  if [ -z "$address" ]; then return; fi
  proxy_command "set server primary/server addr $address port 3307; set server primary/server state ready"
}

# Deletes the oldest binary logs that do not fit into LOG_BYTES.
purge_binary_logs() {
  total=0 kept=
  while read -r file bytes _; do
    total=$((total + bytes))
    if [ -n "$kept" ] && [ "$total" -gt "$LOG_BYTES" ]; then local_sql "PURGE BINARY LOGS TO '$kept'"; return; fi
    kept=$file
  done < <(local_sql 'SHOW BINARY LOGS' | tac)
}

round=0
proxied_primary=
purge_at=$SECONDS
while sleep 1; do
  answer=$(local_sql "$state_query" 2> /dev/null) || continue
  IFS=$'\t' read -r state primary transactions <<< "$answer"
  point_proxy
  read_password
  if [ "$state" = OFFLINE ] || [ "$state" = ERROR ]; then find_group; fi
  if [ "$state" = ONLINE ] && [ -n "$LOG_BYTES" ] && [ "$purge_at" -le "$SECONDS" ]; then
    purge_binary_logs
    purge_at=$((SECONDS + 5))
  fi
done
