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
#include ../../toolkit/bootstrap/join-or-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../scripts/library/is-open.sh
#include ../../toolkit/server/read-zone.sh
#include ../../scripts/library/json-string.sh
#include authorization.sh

#include other-data.sh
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
send() { http_request "$2" -X "$1" -H 'Content-Type: application/json' -d @-; }
await_cluster() { until http_request _cluster/health > /dev/null 2>&1; do sleep 5; done; }

# put_user USER PASSWORD ROLE FILE
put_user() {
  send PUT "$roles_path/$3" < "$here/role-$4.json" &&
    send PUT "$users_path/$1" <<< "{\"password\":$(json_string "$2"),\"$roles_field\":[\"$3\"]}"
}

# set_password USER PASSWORD keeps the roles of the user.
set_password() {
  case $users_path in
    _security/*) send PUT "$users_path/$1/_password" <<< "{\"password\":$(json_string "$2")}" ;;
    *) send PATCH "$users_path/$1" <<< "[{\"op\":\"add\",\"path\":\"/password\",\"value\":$(json_string "$2")}]" ;;
  esac
}

# retry COMMAND USER ARGUMENT...
retry() {
  await_cluster
  until output=$("$@" 2>&1); do
    echo "The user $2 is not as declared, which is tried again: $output" >&2
    sleep 15
  done
}

#include ../../toolkit/logins/granted.sh
granted_file=$data_folder/.granted
entry_key() { echo "$user $(cat "$here/role-$number.json")"; }
entry_state() {
  for path in "$users_path/$user" "$roles_path/application-$user"; do
    if reply=$(http_request "$path"); then continue; fi
    if [[ $reply != *' 404' ]]; then echo "Cannot read the user $user, and will try again: $reply" >&2; return 1; fi
    echo absent
    return
  done
  echo present
}

apply_databases() {
  await_cluster
  until review_granted; do sleep 15; done
  for number in $(seq "$DATABASES"); do
    choose_entry "$number"
    if is_granted; then
      retry set_password "$user" "$password"
    else
      retry put_user "$user" "$password" "application-$user" "$number"
      note_granted
    fi
    echo "$user has the password of the Secret."
  done
}

if [ "${POD_NAME##*-}" = 0 ] && [ -n "${DATABASES:-}" ]; then apply_databases & fi
if [ -n "${EXPORTER_PASSWORD:-}" ]; then retry put_user "$exporter_role-$POD_NAME" "$EXPORTER_PASSWORD" "$exporter_role" "$exporter_role" & fi
exec env $without_founders ${ZONE:+"node.attr.zone=$ZONE"} "$@"
