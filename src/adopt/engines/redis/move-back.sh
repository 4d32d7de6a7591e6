#!/bin/sh
# Gives the files to their old user. Runs as root, with the claim at /volume.
# Values: owner, as USER:GROUP.
set -eu
cd /volume
#include remove-state.sh
chown -R "$owner" .
sync -f .
