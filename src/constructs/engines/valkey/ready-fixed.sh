#!/bin/sh
# Succeeds if the server is the primary, or a replica that is connected to it. While the primary is closed, a server is
# ready until those after it run: the controller starts them in order, and the primary needs an answer of each.

. "$(dirname "$0")/library.sh"
#include ../../toolkit/bootstrap/closed-probe.sh
#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
if [ -e "$closed" ]; then probe_closed; fi
require_space "$DATA"
if is_serving; then exit 0; fi
if is_waiting "$DATABASE-0.$SERVICE"; then
  for later in $(other_hosts | tail -n "+$((${POD_NAME##*-} + 1))"); do
    if [ -z "$(send_command "$later" 6379 ping)" ]; then exit 0; fi
  done
fi
print_refusal || true
exit 1
