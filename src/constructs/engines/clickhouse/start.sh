#!/bin/bash
# Starts the server of a recorded database with the arguments. Variables: POD_NAME. Values: data_folder, client_port.

set -eu
#include ../shared/join-or-found.sh
#include ../shared/is-open.sh
if [ ! -d "$data_folder/metadata" ]; then join_or_found is_open "${POD_NAME%-*}-client" "$client_port"; fi
exec "$@"
