# A dump locks the table that it reads. A migration would wait for that lock, and all queries of the table behind it.
#
# Values: write_service. Needs await-migrations.sh.
# Also uses the variable NAME, and the functions choose_blocked and run_client.

query_primary() { run_client -h "$NAME-$write_service" -P 3306 --connect-timeout=10 <<< "$1"; }

users_where() { query_primary "SELECT user FROM information_schema.processlist WHERE id <> CONNECTION_ID() AND $1"; }
has_session() { grep -qxF -e "$1" <<< "$(users_where TRUE)"; }

# The server does not say who has the lock. Queries that only wait behind a change of a table do not count.
is_blocked="state = 'Waiting for table metadata lock' AND time > 1
  AND UPPER(info) REGEXP '(^|[^A-Z_])(ALTER|CREATE|DROP|LOCK|OPTIMIZE|RENAME|TRUNCATE)[[:space:]]'"

# yield_to_migrations PID FILE ends that dump for a session that it may block, and notes the user in the file.
yield_to_migrations() {
  while sleep 3 && kill -0 "$1"; do
    blocked=$(choose_blocked <<< "$(users_where "$is_blocked")")
    if [ -z "$blocked" ]; then continue; fi
    printf '%s\n' "$blocked" > "$2"
    kill "$1"
  done
}

# await_dump PID FILE has the status of the dump.
await_dump() {
  yield_to_migrations "$@" > /dev/null 2>&1 &
  wait "$1"
}
