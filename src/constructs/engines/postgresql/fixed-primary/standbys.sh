# The functions and variables for toolkit/bootstrap/fixed-primary.sh. Needs library.sh.
# Also uses the variables PGDATA, PRIMARY_CONNECTION, SERVICE, copied_at, here and identifier.

closed=$(closed_file)
take_over="sh $here/take-over.sh"
is_new() { [ "$closed" = "$PGDATA.closed" ]; }

ask_replica() {
  if ! ask_server "$1" "$PRIMARY_CONNECTION host=$1.$SERVICE"; then
    # A standby that was empty leaves a slot, before DNS has its name.
    if [ -d "$PGDATA/pg_replslot/witness_${1##*-}" ]; then echo contained; fi
  elif is_ahead; then
    echo "$identifier ${copied_at:-$position}"
  else
    echo contained
  fi
}

# A standby of another database is no reason to close a primary that has had clients: pg_upgrade makes a new one.
is_ahead() {
  if [ "$copied_at" = new ]; then return 1; fi
  if is_new; then [ "$identifier" != "$(system_identifier)" ]; return; fi
  [ "$identifier" = "$(system_identifier)" ] && is_after "${copied_at:-$position}" "$(cat "$closed")"
}
