#!/bin/sh
# Copies the programs of the old release from its image. They find their files by relative paths, so the folders keep
# their places.
#
# Values: old_programs (the volume).

set -eu
server=$(command -v postgres)
for folder in $("${server%/*}/pg_config" --bindir --pkglibdir --sharedir); do
  mkdir -p "$old_programs$folder"
  cp -RL "$folder/." "$old_programs$folder"
done
ln -sfn "$old_programs$("${server%/*}/pg_config" --bindir)" "$old_programs/bin"
