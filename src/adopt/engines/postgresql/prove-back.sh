#!/bin/sh
# Checks in the old primary, after a rollback, that it has the data of the new one.
set -eu
#include ../../steps/fail.sh
#include connect-old.sh
#include same-database.sh
