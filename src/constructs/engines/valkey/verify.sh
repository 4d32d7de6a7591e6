#!/bin/sh
# Loads the newest backup into a scratch server, which checks its checksum and the structure of each value.

set -eu
cli=$(command -v valkey-cli || command -v redis-cli)
#include scratch.sh
#include ../../toolkit/dumps/verify-steps.sh

restore_to_scratch() { prepare_keys; }

# Keys that have expired since the backup are data of it, too.
check_scratch() {
  persistence=$(local_command info persistence)
  count=$(printf '%s\n' "$keyspace" "$persistence" |
    awk -F '[:=,]' '/^db/ { sum += $3 } /^rdb_last_load_keys_expired/ { sum += $2 } END { printf "%.0f", sum }')
  summary="$count keys"
}

verify_backup "$@"
