#!/bin/sh
# Succeeds if a standalone server accepts clients, and has room for their writes.
#
# Variables: PGDATA. Values: rejection_file, slot_report_file.

#include ../../../toolkit/server/full-volume.sh
#include ../../../toolkit/server/require-answering-volume.sh
#include ../server/report-by-probe.sh
require_space "$PGDATA"
report_by_probe "$slot_report_file"
report_by_probe "$rejection_file"
exec pg_isready --username=postgres --timeout=0
