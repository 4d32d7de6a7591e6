# The number of servers with which this volume last ran. After `replicas` has gone down, those beyond it may have later
# writes, so a server that starts without them begins a new history.
#
# Variables: POD_NAME. Values: replicas_file.

#include ../../scripts/library/save.sh
members_file=/var/lib/mysql/members

# Runs while the server is part of a majority. One that is being scaled away keeps its number.
note_members() {
  present_members=$(cat "$replicas_file")
  if [ "${POD_NAME##*-}" -ge "$present_members" ] || grep -qsx "$present_members" "$members_file"; then return 0; fi
  echo "$present_members" | save "$members_file"
}
lacks_members() { [ "$(cat "$replicas_file")" -lt "$(cat "$members_file" 2> /dev/null || echo 0)" ]; }
