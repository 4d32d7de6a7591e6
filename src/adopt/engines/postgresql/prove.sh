#!/bin/sh
# Checks in the new primary that it has the data of the old one.
set -eu
#include ../../steps/fail.sh
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 -U postgres -h /var/run/postgresql "$@" < /dev/null; }
#include same-database.sh
