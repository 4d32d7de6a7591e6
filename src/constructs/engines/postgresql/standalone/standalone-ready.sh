#!/bin/sh
# Succeeds if a standalone server accepts clients, and has room for their writes. Variables: PGDATA.

#include ../../../toolkit/server/full-volume.sh
require_space "$PGDATA"
exec pg_isready --username=postgres --timeout=0
