#!/bin/bash
# Restores a file of backup.sh into an empty database.
#
# Variables: FILE, and those of connection.sh.

#include connection.sh
#include load.sh
#include ../../toolkit/dumps/restore-steps.sh
#include attempt.sh

exit_if_restored
restore_backup
