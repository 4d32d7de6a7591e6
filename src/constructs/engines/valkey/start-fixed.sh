#!/bin/sh
# Starts a server without Sentinel: ordinal 0 is the primary, and the others follow it. A replica becomes a mirror of
# its primary, whatever it had, so both compare their histories first. Arguments: settings of the server.

. "$(dirname "$0")/library.sh"
#include member.sh
#include history.sh
#include fixed-replicas.sh
#include ../../toolkit/bootstrap/fixed-primary.sh
primary="$DATABASE-0.$SERVICE"
# The address of the Service stays when the primary gets a new one, so no cache of DNS delays the replica.
service=$DATABASE-read-write

settings=$(echo "$*"; cat "$lines_file" 2> /dev/null || true)
case $settings in *'maxmemory-policy allkeys-'*) is_cache=yes ;; *) is_cache= ;; esac
# A server with an ACL file takes no users from its configuration.
history_line() { case $settings in *'aclfile '*) ;; *) echo "user $(history_rule)" ;; esac; }

# Replaces the data by the copy of take-over.sh. After an interruption, it can run again.
use_copy() {
  read_history
  if ! is_new; then set_aside "$own_time"; fi
  rm -f "$DATA/primary"
  for entry in "$DATA"/*; do
    case ${entry##*/} in set-aside | lost+found | *.conf | closed) ;; *) rm -rf "$entry" ;; esac
  done
  cp -al "$DATA"/.copy/* "$DATA" 2> /dev/null || cp -a "$DATA"/.copy/* "$DATA"
  sync -f "$DATA"
  mv "$DATA/.copy" "$DATA/.taken"
  rm -r "$DATA/.taken"
}

await_replicas() {
  touch "$closed"
  if [ ! -d "$DATA/.copy" ] && ! may_open; then
    echo 'The primary accepts no connections until its replicas have shown that they have no newer data.'
    start_waiting_server
    until [ -d "$DATA/.copy" ] || may_open; do pause; done
    stop_waiting_server
  fi
  if [ -d "$DATA/.copy" ]; then use_copy; fi
  mark_open
}

# The time never goes back, whatever the clock of the node does.
advance_time() {
  now=$(date +%s)
  own_time=$((now > own_time ? now : own_time + 1))
}

begin_run() {
  read_history
  if is_new; then own_id=$(cat /proc/sys/kernel/random/uuid); fi
  last_time=$own_time
  advance_time
  own_gaps=$(echo "$last_time-$own_time,$own_gaps" | cut -d , -f 1-20)
  save_history
}

# Replicas see a time only when it is on the disk, so that a power cut does not make them look newer.
note_time() {
  while sleep 5; do
    if [ "$(cat "$replicas_file")" -le 1 ]; then continue; fi
    advance_time
    if save_history; then publish_history; fi
  done
}

is_in_gap() {
  for gap in $(echo "$their_gaps" | tr , ' '); do
    if [ "${gap%-*}" -lt "$own_time" ] && [ "$own_time" -lt "${gap#*-}" ]; then return 0; fi
  done
  return 1
}

# Fails if the primary is away, or if this replica has keys of another database.
may_follow() {
  their_id=$own_id
  ask_history "$DATABASE-0" "$service" || return
  if is_new || [ -n "$is_cache" ] || has_no_keys 127.0.0.1; then
    own_id=$their_id own_time=1
    save_history && publish_history
  elif [ "$their_id" != "$own_id" ]; then
    return 1
  elif is_in_gap; then
    set_aside "$own_time"
  fi
}

# A replica that has lost its primary waits at a closed port: the next server at that address may have other data.
watch_primary() {
  while sleep 1; do
    case $(send_command 127.0.0.1 6379 role | tr '\n' ' ') in
      'slave 127.0.0.1 1 '*)
        if may_follow; then
          clear_refusal
          # Users may have renamed the command. The next start then has the primary in its configuration.
          if send_command 127.0.0.1 6379 replicaof "$service" 6379 | grep -q 'unknown command'; then kill "$$"; fi
        elif [ "$their_id" != "$own_id" ]; then
          refuse other-history
        fi
        ;;
      "slave $service 6379 connected "*)
        if ask_history "$DATABASE-0" "$service" && [ "$their_id $their_time" != "$own_id $own_time" ]; then
          own_id=$their_id own_time=$their_time
          if save_history; then publish_history; fi
        fi
        sleep 1
        ;;
      "slave $service 6379 "*) may_follow || send_command 127.0.0.1 6379 replicaof 127.0.0.1 1 > /dev/null ;;
    esac
  done
}

if [ ! -e "$closed" ]; then check_other_data "$@"; fi
if [ "$me" = "$primary" ]; then
  await_replicas
  begin_run
  note_time &
  run_member "$(history_line)" "$@"
fi

read_history
if may_follow; then follows="$service 6379"; else follows='127.0.0.1 1'; fi
watch_primary &
run_member "$(history_line; echo "replicaof $follows")" "$@"
