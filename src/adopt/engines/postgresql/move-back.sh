#!/bin/sh
# Gives the data folder its old name and owner. Runs as root, with the claim at /volume.
# Values: folder, the new data folder within the claim; owner, the old USER:GROUP; name, that of the StatefulSet.
# Variables: DATA, the old data folder.
set -eu
#include ../../steps/fail.sh
#include record-checkpoint.sh

new=/volume/$folder
if [ ! -d "$DATA" ] && [ -s "$new/PG_VERSION" ]; then
  rm -f "$DATA"
  mv "$new" "$DATA"
fi
[ -s "$DATA/PG_VERSION" ] || fail "There is no database in $DATA or $new. Nothing was changed."
# The replication slots of the new standbys would keep the WAL for ever.
rm -rf "$DATA/pg_replslot/$(echo "$name" | tr - _)"_[0-9]* "$DATA/patroni.dynamic.json" "$DATA/standby.signal"
chown -R "$owner" "$DATA"
chown "$owner" /volume
record_checkpoint "$DATA"
