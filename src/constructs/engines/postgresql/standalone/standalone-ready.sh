#!/bin/sh
# Succeeds if a standalone server accepts clients, and has room for their writes.
#
# Variables: PGDATA. Values: rejection_file.

#include ../../../toolkit/server/full-volume.sh
require_space "$PGDATA"
# This pod has no token, so only a failed probe can report a rejected parameter. One failure in a minute makes an event,
# and the pod stays ready.
if [ -s "$rejection_file" ]; then
  now=$(date +%s)
  reported=$(cat "$rejection_file.reported" 2> /dev/null) || true
  if [ $((now - ${reported:-0})) -ge 60 ] && echo "$now" > "$rejection_file.reported"; then
    cat "$rejection_file" >&2
    exit 1
  fi
fi
exec pg_isready --username=postgres --timeout=0
