#!/bin/bash
# Runs in a pod of the database: bash -s check | inventory | members
# Values: administrator, empty if the server asks for no password; client_flags, one in a line; expected, the output of
# print_options for the input.
set -eo pipefail
#include ../shared/same-server.sh

export HOME=/tmp ADMINISTRATOR="$administrator" PASSWORD="$MONGODB_ROOT_PASSWORD"
if [ -f "$MONGODB_ROOT_PASSWORD_FILE" ]; then PASSWORD=$(cat "$MONGODB_ROOT_PASSWORD_FILE"); fi
login=$(cat << 'END'
#include login.js
END
)
shell=$(command -v mongosh || command -v mongo)
mapfile -t flags <<< "$client_flags"

# Runs the JavaScript of its input.
run() {
  code=$(cat)
  "$shell" --quiet "${flags[@]}" --eval "$login $code" < /dev/null
}

print_options() {
  run << 'END'
#include print-options.js
END
}

check() {
  running=$(run <<< 'print(db.version())')
  require_same_server "$running"
  found=$(print_options)
  if [ "$found" != "$expected" ]; then
    echo "dbPath, directoryPerDB, directoryForIndexes, replSetName and authorization are $found," \
      "but in the input $expected." >&2
    echo 'Correct the input, and run adopt again.' >&2
    exit 1
  fi
}

inventory() {
  run << 'END' | LC_ALL=C sort
#include print-inventory.js
END
}

members() {
  run << 'END'
#include await-members.js
END
}

"$1"
