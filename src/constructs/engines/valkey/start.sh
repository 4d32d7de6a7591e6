#!/bin/sh
# Starts the server, as primary or replica. Arguments: settings of the server.

. "$(dirname "$0")/library.sh"
#include last-write.sh
#include member.sh
#include ../shared/has-waited.sh
#include allow-election.sh

# A server that goes on alone begins a history: its Sentinel gets an epoch that no former peer can have reached, a
# million times the present time. The file `first-epoch` has the first epoch of the history of this server's data.
first_epoch=$(cat "$DATA/first-epoch" 2> /dev/null || echo 0)
epochs_per_history=1000000

# The last view of this pod's Sentinel. It can be newer than that of each Sentinel that runs.
saved_view() {
  if [ ! -e "$DATA/primary" ] || [ ! -e "$DATA/sentinel.conf" ]; then return 0; fi
  awk 'BEGIN { epoch = 0 } $2 == "monitor" { host = $4 } $2 == "config-epoch" { epoch = $4 }
    END { print epoch, host, "saved" }' "$DATA/sentinel.conf"
}

# DNS may lead to another pod, whose answer would then count twice.
is_itself() { send_command "$1" 6379 config get replica-announce-ip | grep -qxF -e "$1"; }
is_its_sentinel() {
  [ "$1" = 127.0.0.1 ] || send_command "$1" 26379 sentinel config get announce-ip | grep -qxF -e "$1"
}

# Prints EPOCH PRIMARY FLAGS SENDER from the Sentinel of each other server and of each argument, highest epoch first.
# The flag `silent` is added if the primary has not answered that Sentinel in the last two seconds. Sentinels of an
# earlier history are left out.
sentinel_views() {
  for each in "$@" $(other_hosts); do
    if [ "$each" = saved ]; then saved_view; continue; fi
    is_its_sentinel "$each" || continue
    send_command "$each" 26379 sentinel master "$primary_name" | awk -v sender="$each" '
      NR % 2 { name = $0; next }
      { values[name] = $0 }
      END {
        is_silent = values["runid"] == "" || values["last-ok-ping-reply"] + 0 > 2000
        print values["config-epoch"], values["ip"], values["flags"] (is_silent ? ",silent" : ""), sender
      }'
  done | grep " $DATABASE-[0-9]*\.$SERVICE " | awk -v first="$first_epoch" '$1 + 0 >= first + 0' | sort -s -k 1,1rn
}
newest_primary() { head -n 1 | cut -d ' ' -f 2; }

is_primary() { send_command "$1" 6379 info replication | grep -qx role:master; }

all_are_new() {
  for each in $(other_hosts); do is_waiting "$each" || return 1; done
}

# A lost volume may have been part of the majority of the last election. Succeeds if the silent servers are too few to
# be the rest of it, and sets `silent`.
override=$memory/join
has_heard_enough() {
  silent=
  for each in $(other_hosts); do
    if echo "$known" | grep -q " $each\$"; then continue; fi
    if is_waiting "$each"; then continue; fi
    silent="${silent:+$silent }${each%%.*}"
  done
  [ -z "$silent" ] || [ "$(echo "$silent" | wc -w)" -lt "$((replicas / 2))" ] || [ -e "$override" ]
}

# Takes the history of the first view in `known`. That may lack writes of this server, if it is a later one.
enter_history() {
  epoch=${known%% *}
  epoch=$((${epoch:-0} / epochs_per_history * epochs_per_history))
  if [ "$epoch" -le "$first_epoch" ]; then return 0; fi
  if [ ! -e "$DATA/empty" ]; then set_aside "$((epoch / epochs_per_history))" || return; fi
  first_epoch=$epoch
  echo "$first_epoch" | save "$DATA/first-epoch"
}

# A server that could not reach the later history at its start learns of it from its Sentinel, which waits eight seconds
# before it points the server there. A server that cannot keep its files stops before that.
watch_history() {
  while sleep 2; do
    known=$(saved_view)
    enter_history || kill "$$"
  done
}

# An election takes some seconds, so only a longer wait is reported.
await_election() { if has_waited 45; then refuse no-successor; fi; }

is_scaled_away() { pod=${1%%.*}; [ "${pod##*-}" -ge "$replicas" ]; }

last=
log_once() {
  if [ "$1" != "$last" ]; then echo "$1" >&2; fi
  last=$1
}

# Succeeds if all other servers are empty, or replicas that cannot be elected: see allow_election. Another former
# primary follows no pod, and does not count as one.
has_no_successor() {
  for each in $(other_hosts); do
    if is_waiting "$each"; then continue; fi
    is_itself "$each" || return 1
    state=$(send_command "$each" 6379 info replication)
    [ "$(echo "$state" | grep -cx -e slave_priority:0 -e "master_host:$DATABASE-.*")" = 2 ] || return 1
  done
}

# Prints another server that a view of the highest epoch names, if that epoch is later than this server's. Two views of
# one epoch can differ: a Sentinel that cannot resolve the new primary takes only the epoch
# (sentinelProcessHelloMessage in sentinel.c).
successor() {
  awk -v me="$me" -v own="$own_epoch" 'NR == 1 { last = $1 } $1 == last && $1 + 0 > own + 0 && $2 != me' |
    newest_primary
}

# Succeeds if a majority of the views in `known` has this server as a healthy primary, and none shows a failover.
is_confirmed() {
  if echo "$known" | grep -qE 'o_down|failover_in_progress'; then return 1; fi
  [ "$(echo "$known" | grep -c " $me master ")" -gt "$((replicas / 2))" ]
}

# For a former primary: resumes as the primary, or follows its successor. A failover may be under way before other
# Sentinels see it, so a majority has to reach this server three times in a row. A Sentinel that still calls the address
# of the last pod reports no fault for five seconds, and then replaces the primary.
rejoin() {
  healthy_rounds=0 own_epoch=${known%% *}
  until [ "$healthy_rounds" = 3 ]; do
    pause
    await_election
    known=$(sentinel_views 127.0.0.1)
    primary=$(echo "$known" | successor)
    if [ -n "$primary" ]; then break; fi
    primary=$me
    healthy_rounds=$((healthy_rounds + 1))
    # After 25 seconds as a replica, this server stays down for Sentinel: sentinelCheckSubjectivelyDown in sentinel.c.
    if has_no_successor; then continue; fi
    is_confirmed || healthy_rounds=0
  done
  clear_refusal
  enter_history
  if [ "$primary" = "$me" ]; then set -- no one; else set -- "$primary" 6379; fi
  until [ "$(send_command 127.0.0.1 6379 replicaof "$@")" = OK ]; do pause; done
}

has_replica() { send_command 127.0.0.1 6379 info replication | grep -q state=online; }
# A single server has no replicas to wait for. The kubelet updates the file within a minute or two.
adjust_required_replicas() {
  while sleep 5; do
    case $required,$(cat "$replicas_file") in
      1,1) required=0 ;;
      0,1 | 1,*) continue ;;
      *) if has_replica; then required=1; else continue; fi ;;
    esac
    configure min-replicas-to-write "$required"
  done
}

# Succeeds if this is the only server, and the one that it follows is gone. Sets `followed`.
is_left_alone() {
  if [ "$(cat "$replicas_file")" != 1 ] || is_serving; then return 1; fi
  followed=$(send_command 127.0.0.1 6379 info replication | sed -n "s/^master_host:\($DATABASE-[0-9]*\)\..*/\1/p")
  [ -n "$followed" ] && [ -z "$(send_command "$followed.$SERVICE" 6379 ping)" ]
}
# One Sentinel is no majority, so nothing elects a replica that a scale-down has left alone. It may lack writes, and
# takes over only when it is restarted.
report_left_alone() {
  begin_wait
  while sleep 5; do
    if is_left_alone; then
      if has_waited 20; then refuse primary-scaled-away; fi
    else
      begin_wait
      if [ -n "${last_refusal:-}" ]; then clear_refusal; fi
    fi
  done
}

waiting=
if [ ! -e "$DATA/primary" ]; then
  touch "$DATA/empty"
  start_waiting_server
fi
while true; do
  known=$(sentinel_views saved)
  primary=$(echo "$known" | newest_primary)
  if [ -e "$DATA/primary" ]; then
    if [ -z "$primary" ]; then primary=$(cat "$DATA/primary"); fi
    break
  elif [ -n "$primary" ] && [ "$primary" != "$me" ]; then
    # A new Sentinel has forgotten each election, and must not confirm a primary that one has replaced.
    if ! has_heard_enough; then
      if has_waited 45; then refuse sentinels-silent; fi
      pause
      continue
    fi
    for primary in $(echo "$known" | grep "^${known%% *} " | cut -d ' ' -f 2); do
      if is_primary "$primary"; then
        # Its Sentinel begins with this epoch. With 0, its view would count no more than that of a replaced primary.
        echo "${known%% *}" | save "$DATA/joined-epoch"
        break 2
      fi
    done
    log_once "This server has no data. It waits until $primary or another one is open as the primary."
  elif [ -n "$primary" ]; then
    log_once "The data of this server is lost, and it was the primary. It waits until another has taken over."
    await_election
  elif [ "$POD_NAME" = "$DATABASE-0" ] && all_are_new; then
    if ! may_found; then pause; continue; fi
    echo 'All servers are new: this is the first primary.'
    primary=$me
    break
  else
    log_once 'This server is new. It waits for one that has data, or until all servers are there and new.'
  fi
  pause
done
if [ -n "$waiting" ]; then stop_waiting_server; fi
rm -f "$override"
clear_refusal

is_only_server() { [ "$replicas" = 1 ] && [ "$POD_NAME" = "$DATABASE-0" ]; }
if is_only_server && [ "$primary" != "$me" ] && [ -z "$(send_command "$primary" 6379 ping)" ]; then
  if [ -e "$DATA/empty" ]; then
    refuse last-server-empty
    exit 1
  fi
  echo "The primary $primary was scaled away without handing over, so this server takes over." \
    "Its last writes may be only on its claim." >&2
  primary=$me
fi
if is_only_server && [ "$primary" = "$me" ]; then
  first_epoch=$(($(date +%s) * epochs_per_history))
  echo "$first_epoch" | save "$DATA/first-epoch"
else
  former_epoch=$first_epoch
  enter_history
  # Data of an earlier history must not win an election.
  if [ "$first_epoch" != "$former_epoch" ] && [ "$primary" != "$me" ]; then touch "$DATA/empty"; fi
fi

# A former primary may have been replaced. Until that is known it replicates from a closed port, so it accepts no writes
# and serves no replicas.
follows=
if [ "$primary" != "$me" ]; then
  follows="$primary 6379"
elif [ -e "$DATA/primary" ] && [ "$replicas" -gt 1 ]; then
  log_once "This server was the primary. It stays closed until a majority agrees that it still is."
  # With its own port, the server would block on its own TLS handshake until Sentinel replaces it.
  follows='127.0.0.1 1'
  rejoin &
fi
case " $* " in
  *-priority' '*) priority= ;;
  *) priority='replica-priority 0'; allow_election & ;;
esac
watch_history &
if [ "$POD_NAME" = "$DATABASE-0" ]; then report_left_alone & fi
# A primary without replicas may have been replaced, so it refuses writes.
required=0
if [ "$replicas" -gt 1 ]; then required=1; fi
case " $* " in *' --min-replicas-to-write '*) ;; *) adjust_required_replicas & ;; esac
run_member "$(
  last_write_setting
  printf '%s\n' "$priority" "min-replicas-to-write $required" "${follows:+replicaof $follows}"
)" "$@"
