#!/bin/bash
# Starts the server of a recorded database with the arguments.
#
# Variables: POD_NAME. Values: data_folder, client_port, has_own_path (empty unless the user has chosen the directory).

set -eu
#include ../../toolkit/bootstrap/join-or-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../scripts/library/is-open.sh
#include other-data.sh
join_or_found "$data_folder" is_open "${POD_NAME%-*}-client" "$client_port"
exec "$@"
