#!/bin/sh
# Checks that the name of the new data folder is free. On a shared claim, another database may have it.
# Values: folder, within the claim at /volume.
set -eu
#include ../../steps/fail.sh
[ ! -e "/volume/$folder" ] ||
  fail "The PVC has a directory $folder already, perhaps of another database. Give each one a subPath first."
