# Keeps max_slot_wal_keep_size at three quarters of the room that the log has, so that a slot is given up only when it
# is about to fill the volume. sizes.conf includes the file; `parameters` and ALTER SYSTEM override it.
#
# Values: slot_limit_file.
# Also uses the variable PGDATA, and the function sql.

limit_slots() {
  while true; do
    limit=$({ du -sk "$PGDATA/pg_wal/"; df -Pk "$PGDATA/pg_wal/"; } 2> /dev/null |
      awk 'NR == 1 { used = $1 } NR == 3 { print int((used + $4) * 0.75 / 1024) }')
    # Small changes would only fill the log of the server.
    if [ -n "$limit" ] && [ $(((limit - ${written:-0}) * 20 / (limit + 1))) != 0 ]; then
      echo "max_slot_wal_keep_size = ${limit}MB" > "$slot_limit_file"
      if sql -c 'SELECT pg_reload_conf() FROM pg_hba_file_rules HAVING count(error) = 0'; then written=$limit; fi
    fi > /dev/null 2>&1
    if [ -n "${written:-}" ]; then sleep 15; else sleep 1; fi
  done
}
