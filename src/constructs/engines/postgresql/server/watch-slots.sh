# Needs `sql` of a superuser, and the value slot_report_file. watch_slots keeps a refusal in that file while a logical
# slot is lost, or has used half of the WAL that it may keep.

#include ../../../scripts/library/refuse.sh

# Prints wal_level, and the status and name of the worst such slot. The primary reports the slots that standbys copy.
find_endangered_slot() {
  sql -F ' ' -c "SELECT current_setting('wal_level'), (SELECT wal_status || ' ' || slot_name FROM pg_replication_slots AS slot
    WHERE slot_type = 'logical' AND NOT (pg_is_in_recovery() AND to_jsonb(slot) @> '{\"synced\": true}')
    AND (wal_status = 'lost' OR safe_wal_size < pg_size_bytes(current_setting('max_slot_wal_keep_size')) / 2)
    ORDER BY safe_wal_size NULLS FIRST, slot_name LIMIT 1)"
}

# report_slot STATUS NAME
report_slot() {
  slot=$2 pod=$(uname -n)
  if [ "$1" = lost ]; then refuse slot-lost; else refuse slot-behind; fi 2> "$slot_report_file"
  # The server goes on, so this is not the reason of its next exit.
  clear_refusal
  cat "$slot_report_file" >&2
}

watch_slots() {
  reported=
  while sleep 5; do
    found=$(find_endangered_slot 2> /dev/null) || continue
    set -- $found
    if [ "$#" = 1 ]; then rm -f "$slot_report_file"; elif [ "$found" != "$reported" ]; then report_slot "$2" "$3"; fi
    reported=$found
    if [ "$1" != logical ]; then sleep 300; fi
  done
}
