#!/bin/sh
# Puts the old data folder back, and keeps the new one, which has later writes. While the old one is in its place, a
# folder with the new name belongs to another database. Runs as root, with the claim at /volume.
# Values: folder, the new data folder within the claim; owner, the old USER:GROUP.
# Variables: DATA, the old data folder.
set -eu
#include ../../steps/fail.sh
new=/volume/$folder
rm -f /volume/dump.rows
if [ ! -d "$DATA" ]; then
  [ -d /volume/before-adopt/data ] || fail "There is no database in $DATA or before-adopt. Nothing was changed."
  if [ -e "$new" ]; then mv "$new" "$(mktemp -d /volume/given-up-XXXXXX)/data"; fi
  rm -f "$DATA"
  mv -T /volume/before-adopt/data "$DATA"
fi
chown -R "$owner" "$DATA"
chown "$owner" /volume
