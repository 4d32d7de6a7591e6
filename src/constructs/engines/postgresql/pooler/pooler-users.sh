#!/bin/sh
# Keeps the auth_file of PgBouncer, which pooler.sh reloads. It asks the API server, because a mounted Secret lags by a
# minute or more, and the pooler has to know a login before the first application uses it.
#
# Variables: SECRET (has each password under KEY, and its user under user.KEY). Values: token_folder, users_file.

set -eu
export LC_ALL=C
trap 'exit 143' TERM INT
#include ../../../scripts/library/kubernetes-api.sh
#include ../../../toolkit/api/object-data.sh

# The dot keeps a trailing newline, which the servers take as a part of the password of a role.
quoted() {
  text=$({ printf %s "$1" | base64 -d; echo .; } | sed 's/"/""/g')
  printf '"%s"' "${text%.}"
}

write_users() {
  data=$(api "secrets/$SECRET" | object_data Secret) || return 1
  printf '%s\n' "$data" | sed -n 's/^user\.//p' | while read -r key user; do
    password=$(value_of "$data" "$key")
    if [ -z "$password" ]; then continue; fi
    line="$(quoted "$user") $(quoted "$password")"
    # PgBouncer stops reading the file at a line break within a password.
    if [ "$(printf '%s\n' "$line" | wc -l)" -eq 1 ]; then
      printf '%s\n' "$line"
    else
      echo "The password $key has a line break, which PgBouncer does not support." >&2
    fi
  done > "$users_file.new"
  cmp -s "$users_file.new" "$users_file" || mv "$users_file.new" "$users_file"
}

while true; do
  write_users || echo "Cannot read the Secret $SECRET. The logins stay as they are." >&2
  sleep 3 & wait "$!"
done
