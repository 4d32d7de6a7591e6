# exit_if_restored ends a Job that has nothing to do, and otherwise sets `state`. See restore-steps.sh.
#
# Variables, for the property initialData: INITIAL_DATA. Before a download also ONLY_CHECKS, and FILLED_FLAG, a file that
# tells the download that it is not needed. Without INITIAL_DATA, it needs require-backup.sh.
# Also uses the variable NAME, and the functions is_wanted, open_logins and restore_state.

#include ../../scripts/library/await-server.sh

exit_if_restored() {
  await_server restore_state
  state=$(restore_state)
  if [ "${state%% *}" = restored ] && { [ -n "${INITIAL_DATA:-}" ] || is_wanted "${state#* }"; }; then
    open_logins
    echo "${state#* } is restored already."
  elif [ "$state" = data ] && [ -n "${INITIAL_DATA:-}" ]; then
    echo "$NAME has data, so initialData has no effect."
  elif [ -n "${ONLY_CHECKS:-}" ]; then
    exit 0
  else
    return 0
  fi
  if [ -n "${FILLED_FLAG:-}" ]; then true > "$FILLED_FLAG"; fi
  exit 0
}
