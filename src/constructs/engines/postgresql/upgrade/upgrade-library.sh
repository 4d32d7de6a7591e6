#!/bin/sh
# library.sh during an upgrade: all scripts use the old programs for as long as the data are old.
#
# Variables: OLD_RELEASE, OLD_PGDATA, NEW_PGDATA. Values: old_programs, replicas_file.

#include ../server/library.sh

# A pod of the last template lacks the variables, and reads this file when its container restarts.
if [ -n "${NEW_PGDATA:-}" ]; then
  export PGDATA="$NEW_PGDATA"
  if [ "$(release_in "$OLD_PGDATA")" = "$OLD_RELEASE" ]; then PGDATA=$OLD_PGDATA PATH=$old_programs/bin:$PATH; fi
fi
