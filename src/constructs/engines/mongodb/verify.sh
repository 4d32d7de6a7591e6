#!/bin/bash
# Restores the newest backup into a scratch server, and validates each collection.

set -euo pipefail
#include allocator.sh
#include load.sh
#include ../../scripts/library/is-open.sh
#include ../../toolkit/dumps/verify-steps.sh
export HOME=/tmp ADDRESS=mongodb://127.0.0.1/

cat > /tmp/script.js << 'END'
#include verify.js
END

restore() { mongorestore --uri="$ADDRESS" --stopOnError --gzip --archive="$FOLDER/$FILE" "$@"; }

restore_to_scratch() {
  mkdir "$SCRATCH/data"
  # By default, the cache would take half of the memory of the node.
  mongod "--dbpath=$SCRATCH/data" --bind_ip=127.0.0.1 --wiredTigerCacheSizeGB=0.25 \
    --setParameter=ttlMonitorEnabled=false > "$SCRATCH/log" &
  until is_open 127.0.0.1 27017; do
    if ! kill -0 "$!" 2> /dev/null; then tail -n 20 "$SCRATCH/log" >&2; return 1; fi
    sleep 1
  done
  load_archive
}

check_scratch() {
  summary=$(mongosh --quiet --nodb /tmp/script.js)
  count=${summary%% *}
}

verify_backup "$@"
