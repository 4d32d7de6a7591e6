#!/bin/bash
# Creates the virtual hosts and users of applications, once the server runs. Every server does that, at any time.

set -euo pipefail
#include ../../scripts/library/json-string.sh
#include ../../toolkit/logins/apply-logins.sh
granted_file=$HOME/.granted

entry_key() { printf '%s\t%s\n' "$user" "$name"; }
erlang_text() { echo "base64:decode(\"$(printf %s "$1" | base64 | tr -d '\n')\")"; }
entry_state() {
  rabbitmqctl eval "case {rabbit_auth_backend_internal:lookup_user($(erlang_text "$user")),
    rabbit_vhost:exists($(erlang_text "$name"))} of { {ok, _}, true} -> present; _ -> absent end."
}

# https://www.rabbitmq.com/docs/definitions
definitions() {
  users='' hosts='' permissions=''
  for number in $(seq "$DATABASES"); do
    choose_entry "$number"
    vhost=$(json_string "$name") login=$(json_string "$user")
    hosts="$hosts${hosts:+,}{\"name\":$vhost}"
    if [ -z "$password" ]; then continue; fi
    users="$users${users:+,}{\"name\":$login,\"password\":$(json_string "$password"),\"tags\":[]}"
    if is_granted; then continue; fi
    permissions="$permissions${permissions:+,}{\"user\":$login,\"vhost\":$vhost,\"configure\":\".*\",\"write\":\".*\",\"read\":\".*\"}"
  done
  echo "{\"vhosts\":[$hosts],\"users\":[$users],\"permissions\":[$permissions]}"
}

apply_entries() {
  review_granted || return
  # Pass a file name: rabbitmqctl 4.0 never reads stdin.
  if ! output=$(rabbitmqctl --silent import_definitions <(definitions) 2>&1); then
    echo "Virtual hosts and users of applications are not as declared, which is tried again: $output" >&2
    return 1
  fi
  for number in $(seq "$DATABASES"); do
    choose_entry "$number"
    if [ -n "$password" ]; then note_granted || return; fi
  done
  echo 'Virtual hosts of applications are there, and their users have the passwords of the Secrets.'
}

# Deleting the user would close its connections.
revoke_login() {
  rabbitmqctl --silent eval "User = $(erlang_text "$user"), case rabbit_auth_backend_internal:lookup_user(User) of
    {ok, _} -> rabbit_auth_backend_internal:clear_password(User, <<\"admin\">>); _ -> ok end." > /dev/null
}

keep_entries_applied
