# The order of a restore, for engines whose logins wait for it. It may run again at any time. The engine defines:
#
#   restore_state   prints `empty`, `data`, `unfinished` or `restored FILE`, and fails if it cannot tell
#   is_whole        succeeds if FILE is complete
#   begin_attempt   makes the state `unfinished`, and deletes what an earlier attempt has left. It may read `state`
#   load_backup     loads FILE, with all of its logins locked
#   finish_attempt  makes the state `restored FILE`, unless another attempt has begun since
#   open_logins     unlocks the logins. It may run again
#
# A restore that a release before 1.3.0 left unfinished counts as `data`: applications could write to it.

#include require-backup.sh
#include exit-if-restored.sh

restore_backup() {
  require_backup
  if ! is_whole; then refuse backup-damaged; exit 1; fi
  state=$(restore_state)
  case $state in
    empty) ;;
    unfinished) echo 'An earlier attempt was interrupted. Beginning again.' ;;
    *) refuse restore-target-has-data; exit 1 ;;
  esac
  echo "Restoring $FILE."
  begin_attempt
  load_backup
  finish_attempt
  state=$(restore_state)
  if [ "$state" != "restored $FILE" ]; then
    echo 'Another Job restores to this database, too. Delete the older one.' >&2
    exit 1
  fi
  open_logins
  echo "Restored $FILE."
}
