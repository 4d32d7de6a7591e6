# newest_backup FOLDER reads the lines of `filter_backups`, and prints the newest file, if there is any. FOLDER has the
# records. It fails unless that file continues the earlier ones, back to the first or to a restore.
#
# Variables: ANY_HISTORY (if the earlier ones do not matter).

#include backup-history.sh

newest_backup() {
  read -r newest newest_size || return 0
  later=$newest
  while [ -z "${ANY_HISTORY:-}" ] && [ "$(record_fields "$1" "$later" 2)" != restored ] && read -r earlier size; do
    later_marks=$(record_fields "$1" "$later" 3-)
    marks=$(record_fields "$1" "$earlier" 3-)
    if [ -n "$marks" ]; then later=$earlier; fi
    if share_mark "$marks" "$later_marks"; then continue; fi
    # Without marks, only the size can show that data are gone.
    if { [ -z "$marks" ] || [ -z "$later_marks" ]; } && [ "$size" -le $((newest_size * 11 / 10)) ]; then continue; fi
    refuse backup-histories-differ
    return 1
  done
  echo "$newest"
}
