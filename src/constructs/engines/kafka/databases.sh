#!/bin/bash
# Creates the users of applications, from the variables of `databaseVariables`, once the server accepts clients. It
# retries until it succeeds, and may run at any time.

set -eu
LC_ALL=C
#include ../shared/is-open.sh
#include ../shared/granted.sh
granted_file=/var/lib/kafka/data/.granted

admin() {
  KAFKA_HEAP_OPTS=-Xmx128m "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$POD_HOST:9092" --command-config /tmp/admin.properties "${@:2}"
}

entry_key() { echo "$user $name"; }
# A cluster without any ACL has just got its authorizer, so its users have lost nothing.
entry_state() {
  logins=$(admin configs --describe --entity-type users) || return
  if [[ $logins != *"user-principal '$user' are SCRAM"* ]]; then echo absent; return; fi
  if is_granted; then echo present; return; fi
  acls=$(admin acls --list) || return
  if [[ $acls = *principal=* ]]; then echo present; else echo absent; fi
}

# Pass the password through a pipe, so that it is in no file and no process list.
apply_user() {
  admin configs --alter --entity-type users --entity-name "$user" --add-config-file <(printf 'SCRAM-SHA-512=password=%s\n' "${password//\\/\\\\}") || return
  if is_granted; then return 0; fi
  admin acls --add --allow-principal "User:$user" --operation All --resource-pattern-type prefixed \
    --topic "$name." --group "$name." --transactional-id "$name." && note_granted
}

until is_open "$POD_HOST" 9092; do sleep 1; done
until review_granted; do sleep 15; done
for number in $(seq "$DATABASES"); do
  choose_entry "$number"
  if [[ $password = *[!\ -~]* ]]; then
    echo "The password of $user has a line end, or a sign that is not in ASCII, and Kafka would read another one. Write a new one into the Secret, and delete this pod." >&2
    continue
  fi
  until output=$(apply_user 2>&1); do
    echo "The user $user is not as declared, which is tried again: $output" >&2
    sleep 15
  done
  echo "$user has the password of the Secret, and may use what begins with $name."
done
