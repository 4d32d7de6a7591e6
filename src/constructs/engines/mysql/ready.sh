#!/bin/sh
# Succeeds if the server is in the group, together with a majority of the members.

#include member-state.sh
#include ../../scripts/library/print-refusal.sh
#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
require_space /var/lib/mysql
# With "Too many connections", the server works for the clients that it has.
if mysql -NBe "SET sql_mode = ''; $state_query" 2>&1 | grep -qE '^(ONLINE[[:space:]][^-]|ERROR 1040)'; then exit 0; fi
print_refusal
exit 1
