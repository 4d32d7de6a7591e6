#!/bin/sh
# Renames the data folder, and gives it to the new user. Runs as root, with the claim at /volume.
# Values: folder, the new data folder within the claim; user, that of the official image.
# Variables: DATA, the old data folder.
set -eu
#include ../../steps/fail.sh
#include record-checkpoint.sh

new=/volume/$folder
if [ -s "$DATA/PG_VERSION" ]; then
  [ ! -e "$new" ] || fail "Both $DATA and $new exist. Nothing was changed."
  mkdir -p "$(dirname "$new")"
  mv "$DATA" "$new"
fi
[ -s "$new/PG_VERSION" ] || fail "There is no database in $DATA or $new. Nothing was changed."
# Bitnami's image takes a missing folder for a new database. With a file in its place, it fails instead.
echo "The data are in $new." > "$DATA"
# Bitnami's image keeps this file outside of the volume.
touch "$new/postgresql.conf"
chown -R "$user:$user" "$new"
chown "$user:$user" /volume "$(dirname "$new")"
record_checkpoint "$new"
