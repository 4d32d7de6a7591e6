# Lets a dump take turns with migrations. The engine defines `has_session USERS`, with one user on each line.
#
# A dump knows only the migrations that were declared when its Job began. So it also gives way to any other session, but
# only three times, because an application that keeps locking tables would stop all backups.
#
# Variables: MIGRATION_USERS (one on each line), if there are migrations.

migrators=${MIGRATION_USERS:-} spare_turns=3

is_migrator() { case $1 in *_migration) ;; *) printf '%s\n' "$migrators" | grep -qxF -e "$1" ;; esac; }

# choose_blocked reads the users whose sessions wait for a lock, and prints the first to whom the dump gives way.
choose_blocked() {
  while IFS= read -r user; do
    if [ -n "$user" ] && { [ "$spare_turns" -gt 0 ] || is_migrator "$user"; }; then printf '%s\n' "$user"; return; fi
  done
}

# await_sessions USERS MINUTES. Then the dump begins anyway, so that a forgotten session does not stop all backups.
await_sessions() {
  if [ -z "$1" ] || ! has_session "$1"; then return 0; fi
  echo 'Waiting for a migration.'
  for _ in $(seq $(($2 * 12))); do
    sleep 5
    has_session "$1" || return 0
  done
}
await_migrations() { await_sessions "$migrators" 60; }

# await_turn FILE waits for the user in that file, to whom the dump has given way. It fails if there is none.
await_turn() {
  blocked=$(cat "$1" 2> /dev/null) || return
  rm "$1"
  echo 'The dump gives way to a migration, and then begins again.'
  if is_migrator "$blocked"; then await_sessions "$blocked" 60; return; fi
  spare_turns=$((spare_turns - 1))
  await_sessions "$blocked" 5
}
