#!/bin/sh
# Runs the SQL files of a migration. A statement that changes the schema commits by itself.
#
# Variables: those of `connect`. Values: client (`mysql` or `mariadb`).

#include migration-steps.sh
run_files
