#!/bin/sh
# Makes a replica the primary, without the consent of the other Sentinels. Only an administrator should run it.

. "$(dirname "$0")/library.sh"
touch "$consent"
send_command 127.0.0.1 6379 config set replica-priority 100 > /dev/null
# Sentinel polls the priority of a replica without a primary every second.
sleep 2
sentinel failover
