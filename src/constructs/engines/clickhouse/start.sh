#!/bin/bash
# Starts the server of a recorded database with the arguments. Variables: POD_NAME. Values: data_folder, client_port.

set -eu
#include ../../toolkit/bootstrap/join-or-found.sh
#include ../../scripts/library/is-open.sh
join_or_found "$data_folder" is_open "${POD_NAME%-*}-client" "$client_port"
exec "$@"
