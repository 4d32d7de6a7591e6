# Decides whether ordinal 0 may open as the primary. Its volume may be new, or an older snapshot, and replicas that
# followed it would then lose their data. test/durability searches all orders of faults with this code.
#
# `ask_replica POD` prints `contained` if that pod has nothing that this server lacks, and otherwise HISTORY POSITION,
# where positions sort as text. It prints nothing unless the answer is from that very pod: DNS may lead to another one.
# `is_new` succeeds if this server has never had a client.
#
# Variables: POD_NAME, replicas_file, closed (a file on the volume, which an administrator deletes to open anyway),
# memory (a folder that ends with the pod), take_over (the command of take-over.sh). Needs refuse.sh and may-found.sh.
# Also uses the function may_found.

#include replicas.sh
#include ../../scripts/library/has-waited.sh

may_open() {
  if [ ! -e "$closed" ]; then return 0; fi
  # The record can be written while a new primary still waits. It does not speak against a volume that is older.
  if is_new && [ -z "${FOUNDED_AT:-}" ]; then touch "$closed.unrecorded"; fi
  survey_replicas
  # See closed-probe.sh.
  if [ -n "$silent" ]; then rm -f "$memory/all-answered"; else touch "$memory/all-answered"; fi
  if [ -n "$ahead" ]; then
    touch "$closed.behind"
    if can_choose_donor; then refuse primary-behind; fi
    return 1
  fi
  if [ -z "$silent" ]; then
    ! is_new || [ -e "$closed.unrecorded" ] || may_found
    return
  fi
  if is_new || [ -e "$closed.behind" ]; then
    if has_waited 45; then refuse replicas-silent; fi
    return 1
  fi
  # A lost replica must not keep an intact primary closed. But if none runs, all volumes may be from snapshots.
  if [ "$answers" = 0 ]; then touch "$memory/cold-start"; fi
  [ ! -e "$memory/cold-start" ] || has_waited 90
}

mark_open() {
  rm -f "$closed" "$closed".* "$memory/cold-start" "$memory/all-answered"
  # After a power cut, the mark must not return beside writes of clients.
  sync "${closed%/*}"
  clear_refusal
}
