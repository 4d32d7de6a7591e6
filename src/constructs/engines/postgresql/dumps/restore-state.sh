# restore_state, as toolkit/dumps/restore-steps.sh describes it. The comment of the database `postgres` is the record.

#include tables.sh
restore_state() {
  # The tables come first: those of a restore that begins in between must not count as data.
  tables=$(count_tables) || tables=
  comment=$(query -d postgres -c "SELECT shobj_description(oid, 'pg_database') FROM pg_database
    WHERE datname = 'postgres'") || return
  case $comment,$tables in
    'restored from '*) echo "restored ${comment#restored from }" ;;
    'restoring in '*) echo unfinished ;;
    *,0) echo empty ;;
    *,) return 1 ;;
    *) echo data ;;
  esac
}
