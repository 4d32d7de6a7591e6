#!/bin/sh
# Keeps the auth_file of PgBouncer, which pooler.sh reloads. It asks the API server, because a mounted Secret lags by a
# minute or more, and the pooler has to know a login before the first application uses it.
#
# Variables: CONFIG_MAP (binaryData has the user of each key), SECRET (has the password of each key).
# Values: token_folder, users_file.

set -eu
export LC_ALL=C
trap 'exit 143' TERM INT
#include ../shared/kubernetes-api.sh

# entries FIELD prints KEY BASE64 for each entry in that field of the object on stdin.
entries() { sed -n '/^  "'"$1"'": {$/,/^  }/ s/^    "\(.*\)": "\(..*\)",\{0,1\}$/\1 \2/p'; }

# The dot keeps a trailing newline, which the servers take as a part of the password of a role.
quoted() {
  text=$({ printf %s "$1" | base64 -d; echo .; } | sed 's/"/""/g')
  printf '"%s"' "${text%.}"
}

write_users() {
  config_map=$(api "configmaps/$CONFIG_MAP?pretty=true") && secret=$(api "secrets/$SECRET?pretty=true") || return 1
  passwords=$(printf '%s\n' "$secret" | entries data)
  printf '%s\n' "$config_map" | entries binaryData | while read -r key user; do
    password=$(printf '%s\n' "$passwords" | awk -v key="$key" '$1 == key { print $2 }')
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
  write_users || echo "Cannot read the ConfigMap $CONFIG_MAP or the Secret $SECRET. The logins stay as they are." >&2
  sleep 3 & wait "$!"
done
