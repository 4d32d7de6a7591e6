#!/bin/sh
# Gives the files to the user of the official image. Runs as root, with the claim at /volume.
# Values: owner, as USER:GROUP.
set -eu
chown -hR "$owner" /volume
