#!/bin/sh
# Succeeds if the server runs. Until then, it reports why start.sh waits.

#include ../../scripts/library/print-refusal.sh
if answer=$(mariadb-admin ping 2>&1); then exit 0; fi
print_refusal || echo "$answer" >&2
exit 1
