#!/bin/sh
# Starts a server that never has replicas. Arguments: settings of the server.
#
# Variables: DATA (mount path of the claim), PRIMARY (the name of this server), and those of common.sh.

#include common.sh
#include server.sh
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
#include other-data.sh
check_other_data "$@"
# A volume from a chart has only the files of the server.
find "$DATA" -maxdepth 1 -name primary -o -name '*.rdb' -o -name 'appendonly*' | grep -q . || may_found || exit 1
apply_accounts() { apply_users 6379; }
# With this file, the server can later start as the primary of replicas.
[ -s "$DATA/primary" ] || echo "$PRIMARY" | save "$DATA/primary"
run_server '' "$@"
