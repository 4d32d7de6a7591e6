#!/bin/bash
# Starts a server that needs more than the default command of the image, which is in the arguments. It passes the zone
# to the server. On ordinal 0, it creates the users from the variables of `databaseVariables`, and with
# EXPORTER_PASSWORD on every server the user of its exporter. It retries until that succeeds. All servers share the
# users.
#
# Values: admin_user, password_variable, roles_path, users_path, roles_field, exporter_role, data_folder,
# founders_variable.

set -eu
here=$(dirname "$0")
#include ../shared/join-or-found.sh
#include ../shared/is-open.sh
#include ../shared/read-zone.sh
#include ../shared/json-string.sh
#include authorization.sh

join_or_found "$data_folder" is_open "${POD_NAME%-*}-client" 9200
# With the list of founders, two servers that have lost their volumes would form a second cluster.
without_founders=
if ! may_found 2> /dev/null; then without_founders=--unset=$founders_variable; fi
clear_refusal

# The server is in the same pod, so there is nothing to verify.
http_request() {
  answer=$(curl -ksS -m 30 -w ' %{http_code}' -H @<(authorization "$admin_user" "${!password_variable}") "https://localhost:9200/$1" "${@:2}")
  echo "$answer"
  [[ $answer = *' 2'?? ]]
}
put() { http_request "$1" -X PUT -H 'Content-Type: application/json' -d @-; }

# apply_user USER PASSWORD ROLE FILE
apply_user() {
  until http_request _cluster/health > /dev/null 2>&1; do sleep 5; done
  until output=$(exec 2>&1; put "$roles_path/$3" < "$here/role-$4.json" &&
    put "$users_path/$1" <<< "{\"password\":$(json_string "$2"),\"$roles_field\":[\"$3\"]}"); do
    echo "The user $1 is not as declared, which is tried again: $output" >&2
    sleep 15
  done
}

if [ "${POD_NAME##*-}" = 0 ]; then
  for number in $(seq "${DATABASES:-0}"); do
    user="DATABASE_${number}_USER" password="DATABASE_${number}_PASSWORD"
    apply_user "${!user}" "${!password}" "application-${!user}" "$number"
    echo "${!user} has the password of the Secret."
  done &
fi
if [ -n "${EXPORTER_PASSWORD:-}" ]; then apply_user "$exporter_role-$POD_NAME" "$EXPORTER_PASSWORD" "$exporter_role" "$exporter_role" & fi
exec env $without_founders ${ZONE:+"node.attr.zone=$ZONE"} "$@"
