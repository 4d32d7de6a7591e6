# A dump locks each table until it ends. A migration would wait for that lock, and all queries of its table behind it.
# Needs await-migrations.sh.
# Also uses the functions choose_blocked and query.

dump_name=cdk8s-stateful-backup

has_session() {
  echo "SELECT pid FROM pg_stat_activity WHERE usename = ANY (string_to_array(:'users', chr(10)))" |
    query -d postgres -v "users=$1" | grep -q .
}

# yield_to_migrations FILE ends the dump for a session that it blocks, and notes the user in the file.
yield_to_migrations() {
  blocking="FROM pg_locks JOIN pg_stat_activity AS blocked USING (pid), pg_stat_activity AS dump
    WHERE NOT granted AND dump.application_name = '$dump_name' AND dump.pid = ANY (pg_blocking_pids(pg_locks.pid))"
  while sleep 3; do
    blocked=$(query -d postgres -c "SELECT blocked.usename $blocking" 2> /dev/null | choose_blocked)
    if [ -z "$blocked" ]; then continue; fi
    printf '%s\n' "$blocked" > "$1"
    query -d postgres -c "SELECT pg_terminate_backend(dump.pid) $blocking" > /dev/null || true
  done
}
