#!/bin/sh
# Succeeds if the server runs, or if it waits for others: a restart would begin a copy again.
#
# Values: admin.

[ -e /tmp/local/waits ] || MYSQL_HOME=/tmp/local "$admin" ping
