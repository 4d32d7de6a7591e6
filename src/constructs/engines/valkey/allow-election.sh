# A restarted replica has lost its replication offset, so Sentinel could elect it although it is hours behind: among
# equal offsets, it takes the lowest run id (compareSlavesForPromotion in sentinel.c). So a server starts with the
# priority 0, with which it is never elected.

# Seconds that a restarted replica waits for the primary to return.
primary_timeout=300

is_primary_lost() {
  if is_scaled_away "$primary" && has_waited 10; then return 0; fi
  has_waited "$primary_timeout" || is_waiting "$primary"
}

# Succeeds while another server is worth waiting for. DNS may hide one for 30 seconds. One with later writes may still
# wait for the primary, and Sentinel then takes up to a minute to try an election again.
may_be_behind() {
  for each in $(other_hosts); do
    if [ "$each" = "$primary" ] || is_waiting "$each"; then continue; fi
    their_write=$(last_write_of "$each")
    if [ -z "$their_write" ] && ! has_waited 60; then
      log_once "This server waits for ${each%%.*}, which does not answer and may have later writes."
      return 0
    elif [ "${their_write:-0}" -gt "$last_write" ] && ! has_waited "$((primary_timeout + 120))"; then
      log_once "This server waits for the election of ${each%%.*}, which has later writes."
      return 0
    fi
  done
  return 1
}

# The time counts only while the Sentinels have a majority, because nobody is elected without one.
give_way() {
  begin_wait
  while ! is_serving && may_be_behind; do
    if ! sentinel ckquorum | grep -q '^OK'; then begin_wait; fi
    pause
  done
}

# Makes this server eligible once it has caught up, or when the primary is lost and no other server is ahead.
allow_election() {
  begin_wait
  until is_serving; do
    if [ ! -e "$DATA/empty" ] && is_primary_lost; then
      # The clocks of the nodes may differ, so the replica that is elected may have less than this one. If the files
      # cannot be kept, only an election of this one saves them.
      if set_aside "$(date +%s)"; then give_way; fi
      break
    fi
    pause
  done
  rm -f "$DATA/empty"
  configure replica-priority 100
}
