#!/bin/bash
# Creates the keyspaces and roles of applications, from the variables of `databaseVariables`, once the server accepts
# clients. It retries until it succeeds, which takes a majority of the servers. It may run at any time, and on all
# servers at once.

set -euo pipefail
here=$(dirname "$0")
single="'" double='"'
#include ../../toolkit/logins/granted.sh
granted_file=/var/lib/cassandra/.granted

run_cql() { PYTHONPATH=$here cqlsh --cqlshrc="$here/cqlshrc" ${CERTIFICATES:+--ssl} --request-timeout=120 127.0.0.1 2>&1; }

entry_key() { printf '%s\t%s\n' "$user" "$name"; }
entry_state() {
  if answer=$(run_cql <<< "LIST ALL PERMISSIONS ON KEYSPACE \"$name\" OF \"${user//$double/$double$double}\";"); then
    echo present
  elif [[ $answer = *InvalidRequest*"doesn't exist"* ]]; then
    echo absent
  else
    echo "$answer" >&2
    return 1
  fi
}

# Cassandra refuses a second password change within five seconds, so set each role's password once.
statements() {
  declare -A has_password
  for number in $(seq "$DATABASES"); do
    choose_entry "$number"
    role=${user//$double/$double$double}
    password=${password//$single/$single$single}
    if [ -z "${has_password["$user"]:-}" ]; then
      echo "ALTER ROLE IF EXISTS \"$role\" WITH PASSWORD = '$password';"
      echo "CREATE ROLE IF NOT EXISTS \"$role\" WITH PASSWORD = '$password' AND LOGIN = true;"
      has_password["$user"]=1
    fi
    if is_granted; then continue; fi
    cat << END
CREATE KEYSPACE IF NOT EXISTS "$name" WITH replication = {'class': 'NetworkTopologyStrategy'};
GRANT ALL PERMISSIONS ON KEYSPACE "$name" TO "$role";
GRANT ALL PERMISSIONS ON ALL FUNCTIONS IN KEYSPACE "$name" TO "$role";
END
  done
}

until (: < /dev/tcp/127.0.0.1/9042) 2> /dev/null; do sleep 1; done
last=
until output=$(review_granted 2>&1 >&3 && statements | run_cql); do
  error=$(grep rror <<< "$output" || true)
  if [ "$error" != "$last" ]; then
    echo "Keyspaces and roles of applications are not as declared, which is tried again: $error" >&2
    last=$error
  fi
  sleep 15
done 3>&1
for number in $(seq "$DATABASES"); do choose_entry "$number"; note_granted; done
echo 'Keyspaces of applications are there, and their roles have the passwords of the Secrets.'
