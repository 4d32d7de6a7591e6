#!/bin/sh
# Shuts out all clients of the old primary until its container ends. Then dumps the databases, and the number of their
# rows, onto the claim.
# Values: volume, the mount path of the claim; data, the data folder.
[ -d "$data" ] || exit 0
set -eu
#include ../../steps/fail.sh
#include record.sh

umask 077
cd "$volume"
rm -f dump.rows trial.sql trial.conf trial.initdb trial.public trial.facts
echo 'host all postgres 127.0.0.1/32 md5' > "$(ask -d postgres -c 'SHOW hba_file')"
ask -d postgres -c 'SELECT pg_reload_conf()' -c 'SELECT pg_sleep(1)' > /dev/null
others="FROM pg_stat_activity WHERE client_port IS NOT NULL AND pid <> pg_backend_pid()"
while true; do
  count=$(ask -d postgres -c "SELECT count(pg_terminate_backend(pid)) $others")
  if [ "$count" = 0 ]; then break; fi
  sleep 1
done
pg_dumpall -w -f dump.sql < /dev/null
record dump
count_rows > dump.rows.new
sync
mv dump.rows.new dump.rows
