#!/bin/sh
# Writes all databases to a new file, as a replica receives them, and deletes the oldest backups. Another variable:
# KEEP.

#include connection.sh

#include ../shared/backup-files.sh
#include ../shared/await-server.sh

await_server send_command -h "$NAME-read-only" ping
begin_backup .rdb
send_command -h "$NAME-read-only" --rdb "$new"
finish_backup
