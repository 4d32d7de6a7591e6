#!/bin/sh
# Succeeds if the server runs.
#
# Values: admin.

MYSQL_HOME=/tmp/local "$admin" ping
