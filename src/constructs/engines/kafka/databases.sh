#!/bin/bash
# Creates the users of applications, once the server accepts clients. It may run at any time.

set -eu
LC_ALL=C
#include ../../scripts/library/is-open.sh
#include ../../toolkit/logins/apply-logins.sh
granted_file=/var/lib/kafka/data/.granted

admin() {
  KAFKA_HEAP_OPTS=-Xmx128m "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$POD_HOST:9092" --command-config /tmp/admin.properties "${@:2}"
}

entry_key() { echo "$user $name"; }
has_login() { [[ $logins = *"user-principal '$user' are SCRAM"* ]]; }
# A cluster without any ACL has just got its authorizer, so its users have lost nothing.
entry_state() {
  if ! has_login; then echo absent; return; fi
  if is_granted; then echo present; return; fi
  acls=$(admin acls --list) || return
  if [[ $acls = *principal=* ]]; then echo present; else echo absent; fi
}

# The ACLs come first, so that a login that works has them. The password goes through a pipe, and so is in no file and
# no process list.
apply_user() {
  if ! is_granted; then
    admin acls --add --allow-principal "User:$user" --operation All --resource-pattern-type prefixed \
      --topic "$name." --group "$name." --transactional-id "$name." || return
  fi
  admin configs --alter --entity-type users --entity-name "$user" --add-config-file <(printf 'SCRAM-SHA-512=password=%s\n' "${password//\\/\\\\}") &&
    note_granted
}

# Each call of a tool starts a JVM, so an entry is applied again only with another password.
declare -A applied_passwords=()
apply_entries() {
  logins=$(admin configs --describe --entity-type users) || return
  review_granted || return
  for number in $(seq "$DATABASES"); do
    choose_entry "$number"
    entry=$(entry_key)
    if [ -z "$password" ]; then continue; fi
    if is_granted && [ "${applied_passwords[$entry]:-}" = "$password" ]; then continue; fi
    if [[ $password = *[!\ -~]* ]]; then
      echo "The password of $user has a line end, or a sign that is not in ASCII, and Kafka would read another one. Write a new one into the Secret." >&2
      continue
    fi
    if ! output=$(apply_user 2>&1); then
      echo "The user $user is not as declared, which is tried again: $output" >&2
      return 1
    fi
    applied_passwords[$entry]=$password
    echo "$user has the password of the Secret, and may use what begins with $name."
  done
}

revoke_login() {
  if has_login; then admin configs --alter --entity-type users --entity-name "$user" --delete-config SCRAM-SHA-512; fi
}

until is_open "$POD_HOST" 9092; do sleep 1; done
keep_entries_applied
