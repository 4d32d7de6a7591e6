# Sets `others` to the hosts of the other members, and defines `have_leader`. Only a leader opens the server port.
#
# Values: server_port.
# Also uses the variables POD_NAME and ZOO_SERVERS.

#include ../../scripts/library/is-open.sh
others=
for server in $ZOO_SERVERS; do
  host=${server#*=}
  if [ "${host%%[.:]*}" != "$POD_NAME" ]; then others="$others ${host%%:*}"; fi
done
have_leader() {
  if [ "$(($# * 2))" -le "$(echo "$ZOO_SERVERS" | wc -w)" ]; then return 1; fi
  for each; do if is_open "$each" "$server_port"; then return 0; fi; done
  return 1
}
