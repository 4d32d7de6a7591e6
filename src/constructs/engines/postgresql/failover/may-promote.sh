#!/bin/sh
# Patroni's pre_promote. A promotion writes a WAL segment. Without room for it, a primary that has crashed starts as a
# standby, fails to promote, and keeps the lock forever. If this script fails, Patroni leaves the lock to another.

free=$(df -Pk "$PGDATA/pg_wal" | awk 'NR == 2 { print $4 }')
if [ -n "$free" ] && [ "$free" -le 16384 ]; then
  echo 'This server cannot be the primary, because its volume is full. Grow its PVC.' >&2
  exit 1
fi
