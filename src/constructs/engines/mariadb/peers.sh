# Compares this server with the others. Each answers at port 4569: with POD NUMBER while it waits, with its id to the
# request `id`, and with POD UUID to the request `history` while it is a member.
#
# Variables: hosts, data, position (UUID:NUMBER, empty without data).
# Also uses the variables POD_NAME and seqno.

request() { socat -t 2 -T 2 - "TCP:$1:4569,connect-timeout=2" 2> /dev/null || true; }

# Sets `running` to a member, `silent` to the servers that do not answer, and `best` to the one with the most data.
survey_peers() {
  running='' silent='' best='' highest_seqno=-2 is_known_member=no
  for host in $hosts; do
    peer=${host%%.*}
    if [ "$peer" = "$POD_NAME" ]; then answer=$(cat /tmp/position); else answer=$(request "$host" < /dev/null); fi
    # DNS may lead to another pod, which must not count twice.
    if [ "${answer% *}" = "$peer" ]; then
      if [ "${answer#* }" -gt "$highest_seqno" ]; then highest_seqno=${answer#* } best=$peer; fi
    elif [ -z "$answer" ] && is_member "$host"; then
      running=$host
      id=$(echo id | request "$host")
      if [ -n "$id" ] && grep -qs "^member: $id " "$data/gvwstate.dat"; then is_known_member=yes; fi
    else
      silent="${silent:+$silent }$peer"
    fi
  done
}

# Sets `history` to the UUID of a member's data.
is_member() {
  socat -T 2 /dev/null "TCP:$1:3306,connect-timeout=2" 2> /dev/null || return
  read -r sender uuid <<< "$(echo history | request "$1")"
  [ "$sender" = "${1%%.*}" ] && [ "$uuid" != - ] && history=$uuid
}

# The UUID of a new history names its origin: after a random part, it has the first part of the old one, and the last
# number that both share.
new_history() {
  random=$(cat /proc/sys/kernel/random/uuid)
  printf '%s-%s-%s-f04c-%012x' "${random:0:8}" "${position:0:4}" "${position:4:4}" "$seqno"
}

# Succeeds if a copy of a member would replace transactions that only this server may have.
has_diverged() {
  if [ "$seqno" -le 0 ] || [ "$history" = "${position%:*}" ]; then return 1; fi
  [[ $history != *"-${position:0:4}-${position:4:4}-f04c-"* ]] || [ "$seqno" -gt "$((16#${history##*-}))" ]
}
