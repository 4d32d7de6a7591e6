#!/bin/bash
# Starts a server that needs no start.sh with the arguments, unless the volume has data of another workload.
#
# Values: those of other-data.sh.

set -eu
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include other-data.sh
exec "$@"
