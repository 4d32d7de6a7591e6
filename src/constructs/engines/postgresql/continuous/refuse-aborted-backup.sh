# Needs refuse.sh and NAME. refuse_aborted_backup REPORT names the first error of pgBackRest in that text.

refuse_aborted_backup() {
  error=$(printf '%s\n' "$1" | sed -n 's/.*ERROR: \[[0-9]*\]: //p' | head -n 1 | cut -c 1-300)
  error=${error:-it ended without an error message}
  refuse continuous-backup-aborted
}
