# require_restored STATE exits while a restore is under way or yet to begin, and otherwise sets `origin`. See
# restore-steps.sh for the states. An engine whose logins do not wait passes `empty` for an unfinished restore: its
# database may be in use, so removing `restore` has to bring the backups back.
#
# Variables: HAS_RESTORE (if the program has `restore`).
# Also uses the function refuse.

require_restored() {
  case $1,${HAS_RESTORE:-} in
    unfinished,* | empty,?*) refuse backup-before-restore; exit 1 ;;
    restored*) origin=restored ;;
  esac
}
