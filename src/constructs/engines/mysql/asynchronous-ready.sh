#!/bin/sh
# A replica is ready unless an error has stopped its replication. It stays ready while the primary is away.
#
# Values: admin, client, replica.

export MYSQL_HOME=/tmp/local
case $POD_NAME in *-0) exec "$admin" ping ;; esac
[ "$("$client" -E -e "SHOW $replica STATUS" | grep -cE '_Running: (Yes|Connecting|Preparing)')" = 2 ]
