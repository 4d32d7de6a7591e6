#!/bin/bash
# Runs beside a server: member.sh PROCESS FIRST. It keeps the list of addresses current, and stops a server that stays
# without a majority. Galera would wait for the very processes that it lost, which may never return; after a restart,
# start.sh compares the data of all servers instead.
#
# Variables: those of allowlist.sh.

server=$1 first=$2
#include allowlist.sh
#include ../mysql/members.sh
#include ../mysql/own-session.sh

# Each server has a list of its own, and can change it without a majority.
local_sql() { timeout 10 mariadb -NBe "$own_session, wsrep_on = OFF, sql_log_bin = OFF; $1" 2> /dev/null; }

is_peer_running() {
  for host in $(hosts); do
    if socat -T 2 /dev/null "TCP:$host:3306,connect-timeout=2" 2> /dev/null; then return 0; fi
  done
  return 1
}

majority_timeout=60
since=$SECONDS
allowed=
while sleep 1; do
  answer=$(local_sql "SHOW STATUS WHERE Variable_name IN
    ('wsrep_cluster_status', 'wsrep_gcomm_uuid', 'wsrep_local_state_uuid')")
  component='' id='' history=''
  while read -r name value; do
    case $name in
      wsrep_cluster_status) component=$value ;;
      wsrep_gcomm_uuid) id=$value ;;
      wsrep_local_state_uuid) history=$value ;;
    esac
  done <<< "$answer"
  # mariadb-backup does not sync its copy, and a power cut would leave files empty. So it counts only after a sync.
  if [ -e /var/lib/mysql/data/sst_in_progress ] && [ ! -e /var/lib/mysql/copying ]; then
    touch /var/lib/mysql/copying
    sync /var/lib/mysql
  fi
  if [ -n "$component" ]; then
    if [ -e /var/lib/mysql/copying ]; then sync -f /var/lib/mysql; rm /var/lib/mysql/copying; sync /var/lib/mysql; fi
    first='done'
    echo "$id" > /tmp/id.new
    mv /tmp/id.new /tmp/id
    case $history in 00000000-*) history= ;; esac
    echo "$POD_NAME ${history:--}" > /tmp/history.new
    mv /tmp/history.new /tmp/history
    wanted=$(addresses)
    if [ -e /var/lib/mysql/guarded ] && [ "$wanted" != "$allowed" ] && local_sql "$(allowlist_sql "$wanted")"; then
      allowed=$wanted
    fi
  fi
  case $component in
    Primary) since=$SECONDS; note_members ;;
    # A server answers only after it has joined, which may include a long copy. The probes watch it from then on.
    '') if [ "$first" != no ] || is_peer_running; then since=$SECONDS; fi ;;
  esac
  if [ "$((SECONDS - since))" -ge "$majority_timeout" ]; then
    echo "This server has had no majority for $majority_timeout seconds. It starts again, to compare its data with" \
      'the others.'
    # A server that still waits for its first majority does not end on SIGTERM.
    if [ -z "$component" ]; then kill -KILL "$server"; else kill -TERM "$server"; fi
    exit
  fi
done
