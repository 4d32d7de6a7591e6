#!/bin/sh
# Creates a new database, when member.py has decided that this pod may. Arguments: the command of a server.

. "$(dirname "$0")/library.sh"
# A pod of a fixed primary mounts this file under the same name, until it is stopped.
if [ -z "${SETTINGS:-}" ]; then exec sh "$here/start.sh"; fi
#include ../server/prepare-steps.sh
#include ../server/refuse-other-data.sh
begin_folder
create_database "$@"
finish_folder
