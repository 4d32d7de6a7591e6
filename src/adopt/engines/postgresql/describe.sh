#!/bin/sh
# Dumps all but the rows of the old primary onto its claim, while clients go on.
# Values: volume, the mount path of the claim.
set -eu
#include ../../steps/fail.sh
#include record.sh

umask 077
cd "$volume"
pg_dumpall -w --schema-only -f trial.sql < /dev/null
record trial
