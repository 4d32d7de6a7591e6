#!/bin/sh
# take-over.sh [without POD...] lets a closed primary copy the most recent standby, and start with that. An
# administrator has to run it, because writes that no standby received are lost.

. "$(dirname "$0")/library.sh"
#include standbys.sh
#include ../../../toolkit/bootstrap/choose-donor.sh
choose_donor "$@"
echo "Copying $donor, which has the most data."
rm -rf "$PGDATA.taken"
pg_basebackup -d "$PRIMARY_CONNECTION host=$donor.$SERVICE" -w -D "$PGDATA.taken" --wal-method=stream \
  --checkpoint=fast --progress
if [ ! -e "$closed" ]; then echo "$POD_NAME accepts connections by now, and keeps its data." >&2; exit 1; fi
rm -f "$PGDATA.taken/standby.signal" "$PGDATA.moment"
touch "$PGDATA.taken/recovery.signal"
finish_copy "$PGDATA.taken"
echo "$POD_NAME starts with it now, as the primary."
