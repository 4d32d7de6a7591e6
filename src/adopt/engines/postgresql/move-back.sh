#!/bin/sh
# Gives the data folder its old name and owner. Runs as root, with the claim at /volume.
# Values: folder, the new data folder within the claim; owner, the old USER:GROUP.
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
chown -R "$owner" "$DATA"
chown "$owner" /volume
record_checkpoint "$DATA"
