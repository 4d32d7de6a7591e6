#!/bin/sh
# Writes all databases to a new file, as a replica receives them, and deletes the oldest backups. Another variable:
# KEEP.

#include connection.sh

#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh
#include ../../toolkit/dumps/new-mark.sh
#include ../../scripts/library/await-server.sh

# A server has no identifier that survives a restart, so the first backup writes one. It is the name of a function,
# which is replicated like a key, but neither counted, evicted nor flushed. Redis 6.2 has no functions.
read_mark() { briefly -h "$1" function list libraryname cdk8s_stateful | grep '^history_'; }
write_mark() {
  primary=$(find_primary) || return
  printf '%s\n' '#!lua name=cdk8s_stateful' "redis.register_function('$(new_mark)', function() end)" |
    briefly -h "$primary" -x function load > /dev/null || true
  read_mark "$primary"
}

host=$NAME-read-only
await_server send_command -h "$host" ping
state=$(restore_state)
require_restored "$state"
history=$(read_mark "$host" || write_mark) || true
begin_backup .rdb
send_command -h "$host" --rdb "$new"
finish_backup
