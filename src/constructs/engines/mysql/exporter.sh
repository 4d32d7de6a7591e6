#!/bin/sh
# Starts the exporter, which logs in at the socket without a password. Arguments: options of the exporter.
#
# Values: socket_folder.

user=nobody
if [ "$(id -u)" != 65534 ]; then user=$(id -un); fi
printf '[client]\nuser=%s\nsocket=%s/mysqld.sock\n' "$user" "$socket_folder" > /tmp/exporter.cnf
exec mysqld_exporter --config.my-cnf=/tmp/exporter.cnf "$@"
