#!/bin/sh
# Starts Patroni, and the loop that applies the accounts. Patroni gets the PID of this shell.
#
# Variables: PATRONICTL_CONFIG_FILE.

#include any-user.sh
here=$(dirname "$0")
sh "$here/accounts.sh" watch "python3 $here/member.py update $$" &
exec patroni "$PATRONICTL_CONFIG_FILE"
