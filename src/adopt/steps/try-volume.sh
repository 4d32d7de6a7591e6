#!/bin/sh
# Tries mv and chown in a folder of its own, beside the running server. A volume may refuse root, as NFS with
# root_squash does.
# Values: new_owner and old_owner, as USER:GROUP. Variables: DATA, the data folder.
set -eu
#include fail.sh
[ -n "$(ls -A "$DATA")" ] ||
  fail "root finds no files in $DATA. If the volume squashes root, allow root until the last step."
own=/volume/.adopt-trial
refused() {
  rm -rf "$own"
  fail 'The volume does not let root give files to another user.' \
    'Allow that until the last step, or copy the data to a new database.'
}
rm -rf "$own" "$own.moved"
mkdir -m 700 "$own" && touch "$own/file" || refused
for owner in "$new_owner" "$old_owner"; do
  chown -R "$owner" "$own" && [ "$(stat -c %u:%g "$own/file")" = "$owner" ] || refused
done
mv "$own" "$own.moved" && rm -r "$own.moved" || refused
echo 'The volume lets root move files and change their owner.'
