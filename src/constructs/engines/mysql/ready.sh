#!/bin/sh
# Succeeds if the server is in the group, together with a majority of the members.

#include member-state.sh
#include ../shared/print-refusal.sh
if mysql -NBe "$state_query" | grep -q '^ONLINE[[:space:]][^-]'; then exit 0; fi
print_refusal
exit 1
