# The functions and variables for toolkit/bootstrap/fixed-primary.sh. A position is the number of a binary log of the primary, and
# an offset in it. The file `closed` has the position at which the primary had stopped, or `new`.
#
# Values: those of `ReplicaDialect` in dialects.ts.
# Also uses the variables DATA, SERVICE, client, here and replica.

#include remote.sh
closed=$DATA/closed
take_over="bash $here/take-over.sh"
is_new() { grep -qsx new "$closed"; }

# format_position FILE OFFSET
format_position() { printf '%012d%016d\n' "$((10#${1##*.}))" "$2"; }

# ask_status POD sets `replica_status`. It fails unless that pod answers.
ask_status() {
  replica_status=$(remote_sql "$1.$SERVICE" -E -e "SELECT @@server_id AS Sender; SHOW $replica STATUS" 2> /dev/null) &&
    [ "$(status_field Sender)" = "$((1000 + ${1##*-}))" ]
}
# MariaDB has the old names of the fields.
status_field() { sed -n "s/Master/Source/; s/^ *$1: //p" <<< "$replica_status"; }

ask_replica() {
  if ! ask_status "$1"; then
    # A replica without data has no server yet, and holds a lock with its name instead.
    is_empty=$(MYSQL_HOME=/tmp/local "$client" -NBe "SELECT IS_USED_LOCK('$1') IS NOT NULL" 2> /dev/null)
    if [ "$is_empty" = 1 ]; then echo contained; fi
    return
  fi
  file=$(status_field Source_Log_File) offset=$(status_field Read_Source_Log_Pos)
  position=$(format_position "${file:-0}" "${offset:-0}")
  # Each history has numbers of its own, which are higher than those of earlier ones.
  if is_new || [[ $position > $(cat "$closed") ]]; then echo "log $position"; else echo contained; fi
}
