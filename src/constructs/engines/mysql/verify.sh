#!/bin/bash
# Restores the newest backup into a scratch server, checks each table, and reads all rows. Arguments: options of the
# server. Values: server, install, install_options, and those of task-client.sh.

set -euo pipefail
options=(--no-defaults "--socket=$SCRATCH/socket" -u root --default-character-set=utf8mb4)
#include task-client.sh
#include load.sh
#include ../../toolkit/dumps/verify-steps.sh

restore_to_scratch() {
  set -- --no-defaults "--datadir=$SCRATCH/data" "$@"
  "$install" "$@" $install_options > "$SCRATCH/log" 2>&1 || { cat "$SCRATCH/log" >&2; return 1; }
  "$server" "$@" "--socket=$SCRATCH/socket" "--pid-file=$SCRATCH/pid" --skip-networking --loose-mysqlx=OFF \
    --skip-log-bin --event-scheduler=OFF --performance-schema=OFF --max-allowed-packet=1G \
    --innodb-flush-log-at-trx-commit=0 > "$SCRATCH/log" 2>&1 &
  until query 'SELECT 1' > /dev/null 2>&1; do
    if ! kill -0 "$!" 2> /dev/null; then cat "$SCRATCH/log" >&2; return 1; fi
    sleep 1
  done
  # The servers have this account, so it may be the definer of a view.
  query "CREATE USER IF NOT EXISTS root@'%'; GRANT ALL ON *.* TO root@'%'"
  load_backup
}

# for_tables STATEMENT
for_tables() {
  query "SELECT CONCAT('$1 \`', REPLACE(table_schema, '\`', '\`\`'), '\`.\`', REPLACE(table_name, '\`', '\`\`'), '\`;')
    FROM information_schema.tables WHERE table_schema $not_system AND table_type <> 'VIEW'" | run_client
}

check_scratch() {
  for_tables 'CHECK TABLE' | awk -F '\t' 'tolower($3) == "error" { print; failed = 1 } END { exit failed }'
  summary=$(for_tables 'SELECT COUNT(*) FROM' | awk '{ sum += $1 } END { printf "%d tables with %.0f rows", NR, sum }')
  count=${summary%% *}
}

verify_backup "$@"
