# watch_logs keeps the binary logs of an asynchronous server within their space, and restarts a replica that needs a
# purged one. A primary first records the size of each finished log, for `is_behind` in replica.sh.
#
# Variables: those of asynchronous-start.sh. Values: log_table.
# Also uses the variables DATA, client, here and ordinal.

#include binary-logs.sh
local_sql() { "$client" -NB <<< "$1"; }

# record_logs LOGS
record_logs() {
  local_sql "SET sql_log_bin = OFF;
    CREATE TABLE IF NOT EXISTS $log_table (number bigint PRIMARY KEY, size bigint) ENGINE = InnoDB;
    REPLACE INTO $log_table VALUES $(sed -E 's/^[^\t]*\.([0-9]+)\t([0-9]+).*/(\1, \2)/' <<< "$1" | paste -sd ,)"
}

watch_logs() {
  local logs finished recorded
  while sleep 5; do
    if [ "$ordinal" != 0 ] && bash "$here/replica.sh" request_copy; then kill "$$"; return; fi
    if [ -z "${LOG_BYTES:-}" ] && [ ! -e "$DATA/has-replicas" ]; then continue; fi
    logs=$(local_sql 'SHOW BINARY LOGS' 2> /dev/null) || continue
    finished=$(sed '$d' <<< "$logs")
    if [ -e "$DATA/has-replicas" ] && [ -n "$finished" ] && [ "$finished" != "$recorded" ]; then
      if record_logs "$finished"; then recorded=$finished; fi
    fi
    purge_binary_logs "$logs" || true
  done
}
