#!/bin/sh
# Starts a server that has a Sentinel. observe.sh asks the other pods, decide.sh decides, and this file acts.
# Arguments: settings of the server.
#
#   state       meaning                                                  left by
#   waiting     no data; only the server of start_waiting_server runs    join
#   fenced      a former primary, which replicates from a closed port    rejoin
#   ineligible  a replica with priority 0, as after each start           allow_election
#   eligible    a replica that Sentinel may promote                      Sentinel
#   primary     accepts writes, unless fence.sh has closed it            Sentinel, leave.sh
#
#   file in DATA  meaning                                                written by
#   primary       the server has joined; its primary at the last start   run_member
#   empty         it has not had the data of a primary yet               join; allow_election deletes it
#   joined-epoch  the epoch with which a new Sentinel begins             join; sentinel.sh deletes it
#   first-epoch   the first epoch of the history of its data             enter_history, and a start as the only server

. "$(dirname "$0")/library.sh"
#include member.sh
#include observe.sh
#include decide.sh
#include fence.sh
#include ../../scripts/library/has-waited.sh
# When a stalled volume answers again, a replaced primary would acknowledge the writes that have waited.
replaceable=${server##*/}

# In seconds: a wait for an election before it is reported, and that of a restarted replica for its primary.
election_timeout=45 primary_timeout=300
epochs_per_history=1000000
override=$memory/join

# enter_history VIEWS adopts the history of the first view. If that is a later one, it may lack writes of this server.
enter_history() (
  epoch=${1%% *}
  history=$((${epoch:-0} / epochs_per_history))
  if [ "$((history * epochs_per_history))" -le "$(first_epoch)" ]; then return 0; fi
  if [ ! -e "$DATA/empty" ]; then set_aside "$history" || return; fi
  echo "$((history * epochs_per_history))" | save "$DATA/first-epoch"
)

# The time does not count while a server loads its data.
await_election() {
  has_waited "$election_timeout" || return 0
  for each in 127.0.0.1 $(other_hosts); do
    if is_loading "$each"; then begin_wait; clear_refusal; return; fi
  done
  refuse no-successor
}

# Sets `primary` and `views`.
join() {
  echo 'This server has no data. It waits for a primary, or until all servers are there and new.'
  touch "$DATA/empty"
  start_waiting_server
  while true; do
    views=$(query_views '')
    decision=$(decide_join "$me" "$views" "$(query_peers)" "$(ls "$override" 2> /dev/null)")
    case $decision in
      follow*) primary=${decision#* }; echo "${views%% *}" | save "$DATA/joined-epoch"; break ;;
      bootstrap) if may_found; then primary=$me; break; fi ;;
      await-successor) await_election ;;
      await-sentinels*) silent=${decision#* }; if has_waited "$election_timeout"; then refuse sentinels-silent; fi ;;
    esac
    pause
  done
  stop_waiting_server
}

# rejoin OWN_EPOCH. A failover may be under way before other Sentinels see it, so it takes three confirmations in a row.
# A server that still loads its data rejects the command, and the next round decides anew.
rejoin() {
  confirmations=0
  while pause; do
    await_election
    views=$(query_views "$(view_of 127.0.0.1)")
    decision=$(decide_rejoin "$me" "$views" "$(query_peers)" "$1")
    case $decision in
      follow*) source="${decision#* } 6379" ;;
      confirmed) source='no one' confirmations=$((confirmations + 1)); [ "$confirmations" -ge 3 ] || continue ;;
      *) confirmations=0; continue ;;
    esac
    enter_history "$views"
    if [ "$(send_command 127.0.0.1 6379 replicaof $source)" = OK ]; then break; fi
  done
  clear_refusal
}

# is_lost PRIMARY. The time does not count while that server loads its data, or this one loads or copies.
is_lost() {
  if is_loading "$1" || is_loading 127.0.0.1 || [ "$(replication master_sync_in_progress)" = 1 ]; then begin_wait; fi
  pod=${1%%.*}
  if [ "${pod##*-}" -ge "$replicas" ] && has_waited 10; then return 0; fi
  has_waited "$primary_timeout" || is_waiting "$1"
}

# give_way PRIMARY OWN_WRITE. The time counts only while the Sentinels have the majority that an election needs.
give_way() {
  echo 'The primary is lost. This server waits for each replica that may have later writes.'
  begin_wait
  until is_serving; do
    decision=$(decide_precedence "$2" "$(query_last_writes "$1")" "$(($(date +%s) - wait_began))" "$primary_timeout")
    if [ "$decision" = stand ]; then break; fi
    if ! sentinel ckquorum | grep -q '^OK'; then begin_wait; fi
    pause
  done
}

# allow_election PRIMARY OWN_WRITE. A restarted replica has lost its replication offset, so Sentinel could elect it
# although it is hours behind (compareSlavesForPromotion in sentinel.c). It becomes eligible when it has caught up with
# a primary that its Sentinel does not want to replace, or when the primary is lost and no other server is ahead.
allow_election() {
  begin_wait
  until is_serving && rm -f "$DATA/empty" && ! view_of 127.0.0.1 | grep -q s_down; do
    if [ ! -e "$DATA/empty" ] && is_lost "$1"; then
      # The clocks of the nodes may differ, so the winner may have less data. If the files cannot be kept, only an
      # election of this server saves them.
      if set_aside "$(date +%s)"; then give_way "$@"; fi
      break
    fi
    pause
  done
  configure replica-priority 100
}

# One Sentinel is no majority, so nothing elects a replica that a scale-down has left alone. It may lack writes, and
# takes over only when it is restarted.
report_left_alone() {
  while sleep 5; do
    followed=
    if [ "$(cat "$replicas_file")" = 1 ] && ! is_serving; then followed=$(replication master_host | cut -d . -f 1); fi
    if [ "${followed%-*}" = "$DATABASE" ] && [ -z "$(send_command "$followed.$SERVICE" 6379 ping)" ]; then
      if has_waited 20; then refuse primary-scaled-away; fi
    else
      begin_wait
      if [ -n "${last_refusal:-}" ]; then clear_refusal; fi
    fi
  done
}

if [ -e "$DATA/primary" ]; then
  views=$(query_views "$(saved_view)")
  primary=$(echo "${views:-0 $(cat "$DATA/primary")}" | awk 'NR == 1 { print $2 }')
else
  check_other_data "$@"
  join
fi
rm -f "$override" "$consent" "$unconfirmed"
clear_refusal

if [ "$replicas,$POD_NAME" = "1,$DATABASE-0" ] && { [ "$primary" = "$me" ] || [ -z "$(send_command "$primary" 6379 ping)" ]; }; then
  if [ "$primary" != "$me" ]; then
    if [ -e "$DATA/empty" ]; then refuse last-server-empty; exit 1; fi
    echo "$primary was scaled away without a switchover, so this server is promoted. Its PVC may have later writes."
  fi
  primary=$me
  # Raise the epoch of Sentinel beyond any that a returning peer can have.
  echo "$(($(date +%s) * epochs_per_history))" | save "$DATA/first-epoch"
else
  former_epoch=$(first_epoch)
  enter_history "$views"
  # Data of an earlier history must not win an election.
  if [ "$(first_epoch)" != "$former_epoch" ] && [ "$primary" != "$me" ]; then touch "$DATA/empty"; fi
fi

follows='' priority='' last_write=$(read_last_write)
if [ "$primary" != "$me" ]; then
  follows="replicaof $primary 6379"
elif [ -e "$DATA/primary" ] && [ "$replicas" -gt 1 ]; then
  echo 'This server was the primary. It accepts no connections until a majority agrees that it still is.'
  # With its own port, the server would block on its own TLS handshake until Sentinel replaces it.
  follows='replicaof 127.0.0.1 1'
  rejoin "${views%% *}" &
fi
case " $* " in *-priority' '*) ;; *) priority='replica-priority 0'; allow_election "$primary" "$last_write" & ;; esac
# Sentinel may hear of a later history, and points the server there after eight seconds. One that cannot keep its files
# stops before that.
while sleep 2; do enter_history "$(saved_view)" || kill "$$"; done &
if [ "$POD_NAME" = "$DATABASE-0" ]; then report_left_alone & fi
# A primary without replicas may have been replaced, so it refuses writes.
required=$((replicas > 1))
case " $* " in *' --min-replicas-to-write 0 '*) ;; *' --min-replicas-to-write '*) keep_fence '' & ;; *) keep_fence "$required" & ;; esac
run_member "$(printf '%s\n' "syslog-ident $me@$last_write" "$priority" "min-replicas-to-write $required" "$follows")" "$@"
