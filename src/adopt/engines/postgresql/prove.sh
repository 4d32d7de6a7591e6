#!/bin/sh
# Checks in the new primary that it has the data of the old one.
set -eu
#include ../../steps/fail.sh
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 -U postgres -h /var/run/postgresql "$@" < /dev/null; }
# A primary is ready before it opens: it first asks its standbys, whose names DNS may not have for half a minute.
waited=0
until pg_isready -q -U postgres -h /var/run/postgresql < /dev/null; do
  [ "$waited" -lt 180 ] || fail 'The primary accepts no clients after three minutes. Its log says why.'
  sleep 1
  waited=$((waited + 1))
done
#include same-database.sh
