#!/bin/bash
# Keeps a server in its group. If a group exists, the server joins it. Otherwise the servers compare their transactions,
# and the one with the most starts the group, as an administrator would do after a crash of all servers. The script also
# points the proxy in the same pod to the current primary.
#
# Variables: LOG_BYTES (the space for binary logs, optional), POD_IP, and those
# of start.sh. Values: replicas_file.

umask 077
#include member-state.sh
#include own-session.sh
#include passwords.sh
#include members.sh
#include forks.sh
#include binary-logs.sh
#include ../../scripts/library/has-waited.sh
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
override=/var/lib/mysql/first container=mysql

# Pass SQL on stdin: arguments show in the process list.
local_sql() { mysql -NB "--init-command=$own_session, sql_mode = ''" <<< "$1"; }
# The answer begins with the id of its sender, because DNS may lead to another pod.
query_peer() {
  MYSQL_PWD=$password timeout 10 mysql --no-defaults -u replication --connect-timeout=3 -h "$1" -P 3307 \
    -NBe "SET sql_mode = ''; SELECT @@server_id,${state_query#SELECT}" 2> /dev/null
}
address_of() { timeout 3 getent hosts "$1" | { read -r found _ && echo "$found"; }; }

# Members read the stored password for each new connection. One in START GROUP_REPLICATION could not change later.
read_password() {
  present=$(admin_password replication-password)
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
  rm -f "$override"
  clear_refusal
  if [ "$state" = ERROR ]; then local_sql 'STOP GROUP_REPLICATION'; fi
  # A new server clones a donor if it lacks more than 1000 transactions. Existing servers replay the binary log.
  if [ -z "$transactions" ]; then local_sql 'SET GLOBAL group_replication_clone_threshold = 1000'; fi
  local_sql "SET GLOBAL group_replication_group_seeds = '$seeds', GLOBAL group_replication_bootstrap_group = $1;
    START GROUP_REPLICATION"
  local_sql 'SET GLOBAL group_replication_bootstrap_group = OFF'
}

# Sets `seeds` to the members of a running group, `silent` to the servers that do not say what they have, `ahead` if one
# of the others should found the group, `recovering` to one that still copies the data, and `has_diverged`.
survey_peers() {
  ordinal=${POD_NAME##*-}
  seeds='' silent='' ahead='' recovering='' has_diverged=''
  for other in $(seq 0 $(($(cat "$replicas_file") - 1))); do
    if [ "$other" = "$ordinal" ]; then continue; fi
    peer=$DATABASE-$other
    IFS=$'\t' read -r sender peer_state peer_primary peer_transactions <<< "$(query_peer "$peer.$SERVICE")"
    if [ "$sender" != "$((other + 1))" ]; then silent="${silent:+$silent }$peer"; continue; fi
    if [ "$peer_state" = RECOVERING ]; then recovering=$peer; fi
    # Only members that answer are seeds: the address of a deleted pod would use up the time for joining. One that
    # recovers lacks a part of the history, so it cannot tell whether this server has diverged.
    if [ "$peer_state" = ONLINE ] && [ "$peer_primary" != - ]; then
      seeds="$seeds${seeds:+,}$peer.$SERVICE:3307"
      if has_diverged_from "$peer_transactions"; then has_diverged=yes; fi
    elif [ "$peer_state" != OFFLINE ] && [ "$peer_state" != ERROR ]; then
      # A member without a majority leaves its group soon, and one that recovers becomes a seed.
      silent="${silent:+$silent }$peer"
    elif goes_first "$peer_transactions" "$other"; then
      ahead=$peer
    fi
  done
}

# goes_first GTIDS ORDINAL: the later history wins, then the larger set, then the lower ordinal.
goes_first() {
  their_fork=$(last_fork "$1") own_fork=$(last_fork "$transactions")
  if [ "$their_fork" != "$own_fork" ]; then [[ $their_fork > $own_fork ]]; return; fi
  case $(local_sql "SELECT CONCAT(GTID_SUBSET('$1', '$transactions'), GTID_SUBSET('$transactions', '$1'))") in
    10) false ;;
    11) [ "$2" -lt "$ordinal" ] ;;
  esac
}

found_group() {
  if [ -z "$transactions" ]; then may_found || return; fi
  if [ -n "$silent$ahead" ] || [ -z "$transactions" ] || lacks_members; then
    if [ "$state" = ERROR ]; then local_sql 'STOP GROUP_REPLICATION'; fi
    begin_history || return
  fi
  echo 'This server bootstraps the group.'
  start_group_replication ON
}

# The server is new, or its last recovery has failed.
may_need_clone() { [ -z "$transactions" ] || [ "${last_member_state:-}" = RECOVERING ]; }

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
  if ! timeout 3 getent ahosts "$POD_HOST" | grep -qwF "$POD_IP"; then
    if [ "$((round++ % 30))" = 0 ]; then echo "Waiting until $POD_HOST leads to $POD_IP."; fi
    return
  fi
  survey_peers
  if [ -n "$has_diverged" ]; then
    refuse other-history
  elif [ -n "$seeds" ] && [ -n "$recovering" ] && may_need_clone; then
    if [ "$((round++ % 30))" = 0 ]; then echo "Waiting until $recovering has recovered: a donor serves one clone at a time."; fi
  elif [ -n "$seeds" ]; then
    echo "${seeds%%:*} is in the group: this server joins it."
    start_group_replication OFF
  elif [ -z "$silent$ahead" ] || [ -e "$override" ]; then
    found_group
  elif [ -n "$ahead" ]; then
    clear_refusal
    if [ "$((round++ % 30))" = 29 ]; then echo "There is no group. $ahead bootstraps it when all servers answer."; fi
  elif has_waited 45; then
    refuse members-silent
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

round=0
proxied_primary=
purge_at=$SECONDS
while sleep 1; do
  answer=$(local_sql "$state_query" 2> /dev/null) || continue
  IFS=$'\t' read -r state primary transactions <<< "$answer"
  point_proxy
  read_password
  if [ "$state" = OFFLINE ] || [ "$state" = ERROR ]; then
    find_group
  else
    last_member_state=$state
    begin_wait
  fi
  if [ "$state" = ONLINE ] && [ "$primary" != - ]; then note_members; fi
  if [[ $state = ONLINE || $state = RECOVERING ]] && [ -n "$LOG_BYTES" ] && [ "$purge_at" -le "$SECONDS" ]; then
    purge_binary_logs "$(local_sql 'SHOW BINARY LOGS')"
    purge_at=$((SECONDS + 5))
  fi
done
