# Keeps a primary that may have been replaced from acknowledging writes.
#
# The server itself refuses writes while too few replicas answer. But it resumes with the first answer, and Sentinel
# redirects the replicas that it has not promoted only a moment later. So this loop closes a fence before an election
# can begin, which takes five seconds of silence, and opens it when the Sentinels have confirmed the primary.
#
# A closed fence is min-replicas-to-write plus `fence_height`. Each round reads that setting, so a command that fails is
# repeated, also when Sentinel has closed its connection, and a value that an administrator sets stays.
#
# Uses the variables consent, me, replicas_file and unconfirmed, and the functions decide_confirmation, decide_fence,
# first_epoch, query_all_views, query_writes, read_password, refuse, use_password and view_of.

fence_height=1000000
# In seconds: how long a promoted server may wait for its first replica, how long the Sentinels have to agree, because
# a failover may be under way before most of them see it, and a wait for them before it is reported.
promotion_grace=4 confirmation_time=3 confirmation_timeout=45

require_replicas() { [ "$(send_command 127.0.0.1 6379 config set min-replicas-to-write "$1")" = OK ]; }

# follow_scale FOLLOWERS succeeds if it has changed the setting. A single server has no replicas to wait for.
follow_scale() {
  case $scaled,$(cat "$replicas_file") in
    1,1) require_replicas 0 && scaled=0 ;;
    0,1) return 1 ;;
    0,*) [ "$1" -gt 0 ] && require_replicas 1 && scaled=1 ;;
    *) return 1 ;;
  esac
}

# Succeeds if the Sentinels have agreed in each round for long enough.
is_confirmed() {
  asked=$(date +%s)
  # A Sentinel that has started after a change of the password knows only the new one.
  views=$(use_password "$(read_password)"; query_all_views "$(view_of 127.0.0.1)")
  decision=$(decide_confirmation "$me" "$views" "$(cat "$replicas_file")" "$(first_epoch)")
  if [ "$decision" != confirmed ]; then agreed_since=; return 1; fi
  agreed_since=${agreed_since:-$asked}
  [ "$((asked - agreed_since))" -ge "$confirmation_time" ]
}

report_unconfirmed() {
  held_since=${held_since:-$now}
  if [ "$((now - held_since))" -ge "$confirmation_timeout" ]; then refuse primary-unconfirmed; touch "$unconfirmed"; fi
}
end_report() { held_since=; if [ -e "$unconfirmed" ]; then rm -f "$unconfirmed"; clear_refusal; fi; }

# The Sentinels can take seconds to answer, so the server is asked after them.
tend_fence() {
  may_open=no
  if [ -z "$is_closed" ]; then agreed_since=; elif is_confirmed || [ -e "$consent" ]; then may_open=yes; fi
  writes=$(query_writes)
  set -- $writes
  if [ "$#" != 4 ]; then agreed_since=; return; fi
  role=$1 required=$(($2 % fence_height)) max_lag=$3 followers=$4 is_closed=
  if [ "$2" -ge "$fence_height" ]; then is_closed=yes; fi
  now=$(date +%s)
  silence=$((now - answered)) answered=$now
  if [ "$role" != master ]; then grace_ends=$((now + promotion_grace)); fi
  if follow_scale "$followers"; then return; fi

  action=$(decide_fence "$role" "$required" "$max_lag" "$followers" "$silence" "$((now < grace_ends))" "$is_closed" "$may_open")
  if [ "$action" = hold ]; then report_unconfirmed; else end_report; fi
  case $action in
    close)
      # The next round tries again, also if the server has its replicas back by then.
      if ! require_replicas "$((required + fence_height))"; then answered=0; return; fi
      is_closed=yes
      echo 'This primary may have been replaced. It refuses writes until it has a replica, and the Sentinels confirm it.' ;;
    open)
      if ! require_replicas "$required"; then return; fi
      is_closed=
      if [ "$role" = master ]; then echo 'This primary is confirmed, and accepts writes.'; rm -f "$consent"; fi ;;
    serve) rm -f "$consent" ;;
  esac
}

# begin_fence SCALED takes the min-replicas-to-write of the start, or nothing if the user has chosen that setting.
begin_fence() { scaled=$1 is_closed='' agreed_since='' held_since='' answered=$(date +%s) grace_ends=0; }

keep_fence() {
  set +e
  begin_fence "$1"
  while sleep 1; do tend_fence; done
}
