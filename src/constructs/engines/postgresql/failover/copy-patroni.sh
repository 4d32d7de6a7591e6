#!/bin/sh
# copy-patroni.sh CODE runs copy-patroni.py with the Python of Patroni, which may be another one than `python3`.
# CODE is its text or its path.

set -eu
#include ../../../scripts/library/refuse.sh
if [ ! -f "$1" ]; then set -- -c "$1"; fi
if ! patroni=$(command -v patroni); then
  why='it has no patroni on its PATH'
else
  read -r first_line < "$patroni"
  if output=$(${first_line#'#!'} "$@" 2>&1); then echo "$output"; exit 0; fi
  echo "$output" >&2
  why=$(echo "$output" | tail -n 1)
fi
refuse patroni-not-copied
exit 1
