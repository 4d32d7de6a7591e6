#!/bin/bash
# Like alive.sh, but while the others have a leader, the server has to join them first. Otherwise a rolling update would
# stop the next server too early, and the ensemble would lose its majority. The command `srvr` cannot be the probe by
# itself: the first server would wait for a majority that starts only after it.

set -u
memory=/tmp
#include ../../scripts/library/print-refusal.sh
#include ../../toolkit/bootstrap/closed-probe.sh
is_running() {
  #include alive.sh
}
is_running || exit 1
# This file exists once the server has been in the majority.
if [ -e /tmp/joined ]; then exit 0; fi
# In a new ensemble, the last server stays unready for up to 15 seconds, in which all servers become founders.
if [[ -e /tmp/waiting && ${ZOO_SERVERS##* } = *=$POD_NAME.* ]] && (($(date +%s) - $(stat -c %Y /tmp/waiting) < 15)); then exit 1; fi
if printf srvr | nc -w 2 127.0.0.1 2181 | grep -q '^Mode: '; then touch /tmp/joined; exit 0; fi
#include ensemble.sh
if have_leader $others; then
  echo "The others have a leader, and $POD_NAME has not joined them yet." >&2
  exit 1
fi
if [ -e /tmp/waiting ]; then probe_closed; fi
