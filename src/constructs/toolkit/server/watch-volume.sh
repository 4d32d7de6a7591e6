# watch_volume FOLDER [PROGRAM] reports in the background when the volume stalls. Then it kills the server with the name
# PROGRAM, so that the other servers go on without it. A single server only waits. Needs refuse.sh.
#
# Also uses the variable replicas_file.

#include stalled-volume.sh
#include kill-program.sh
watch_volume() {
  (
    set +e
    begin_stall_checks "$1/.stall-check"
    while sleep "$stall_round"; do
      if is_volume_stalled && [ -n "${2:-}" ] && [ "$(cat "${replicas_file:-}")" -gt 1 ]; then kill_program "$2"; fi
    done
  ) &
}
