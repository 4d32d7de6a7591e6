# verify_backup ARGUMENT... restores the newest backup into a server in this pod. The engine defines `is_whole`,
# `restore_to_scratch`, which gets the arguments, and `check_scratch`, which sets `count` and `summary`.
#
# Variables: NAME, FOLDER, SCRATCH (an empty folder).

#include require-backup.sh

verify_backup() {
  require_backup
  if ! is_whole; then refuse backup-damaged; exit 1; fi
  report_failure() { refuse backup-not-restorable; }
  trap report_failure EXIT
  echo "Restoring $FILE to a scratch server."
  restore_to_scratch "$@"
  check_scratch
  if [ "${count:-0}" = 0 ]; then echo "$FILE has no data." >&2; exit 1; fi
  trap - EXIT
  echo "Verified $FILE: $summary."
}
