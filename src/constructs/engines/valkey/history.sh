# The history of a server without Sentinel. A server forgets its replication offset when it restarts, so the primary
# notes the time every five seconds, and replicas copy that note while they follow it.
#
# The file `history` has ID TIME GAPS. ID names the database, and is 0 for one of a release before 1.3.0. GAPS lists
# FROM-TO for the last starts of the primary: it lacks the writes of a replica whose TIME is within one. Other pods read
# the note as the key pattern of a disabled user, because users may have renamed CONFIG.
#
# Uses the variables DATA and POD_NAME.

history_user=cdk8s-stateful-history
first_history='0 1 0-0'

read_history() {
  note=$(cat "$DATA/history" 2> /dev/null) || note=$first_history
  set -- $note
  own_id=$1 own_time=$2 own_gaps=$3
}
save_history() { echo "$own_id $own_time $own_gaps" | save "$DATA/history"; }
history_rule() { echo "$history_user resetkeys off ~$POD_NAME:$own_id:$own_time:$own_gaps"; }
publish_history() { echo "acl setuser $(history_rule)" | send_command 127.0.0.1 6379 > /dev/null; }

# ask_history POD HOST sets their_id, their_time and their_gaps. It fails unless that pod answers.
ask_history() {
  users=$(send_command "$2" 6379 acl list | grep '^user ') || return
  note=$(echo "$users" | sed -n "s/^user $history_user .*~\([^ ]*\).*/\1/p" | tr : ' ')
  set -- "$1" ${note:-$1 $first_history}
  their_id=$3 their_time=$4 their_gaps=${5:-}
  [ "$1" = "$2" ] && [ -n "$their_gaps" ]
}

# has_no_keys HOST fails if the server does not answer, or is still loading.
has_no_keys() {
  info=$(send_command "$1" 6379 info)
  echo "$info" | grep -qx loading:0 && ! echo "$info" | grep -q '^db[0-9]'
}
