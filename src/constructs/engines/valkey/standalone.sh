#!/bin/sh
# Starts a server that never has replicas. Arguments: settings of the server.
#
# Variables: DATA (mount path of the claim), PRIMARY (the name of this server), and those of common.sh.

#include common.sh
#include server.sh
apply_accounts() { apply_users 6379; }
# With this file, the server can later start as the primary of replicas.
[ -s "$DATA/primary" ] || echo "$PRIMARY" | save "$DATA/primary"
run_server '' "$@"
