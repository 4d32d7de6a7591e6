#!/bin/bash
# take-over.sh [without POD...] lets a closed primary load a dump of the most recent replica. An administrator has to
# run it, because writes that no replica received are lost.
#
# Values: replicas_file, and those of asynchronous-replicas.sh.

set -eo pipefail
here=$(dirname "$0")
#include ../../scripts/library/refuse.sh
#include passwords.sh
#include asynchronous-replicas.sh
#include ../../toolkit/bootstrap/choose-donor.sh
choose_donor "$@"
echo "$positions" | grep " $donor\$" > /tmp/local/donor.new
mv /tmp/local/donor.new /tmp/local/donor
echo "Copying $donor, which has the most data. $POD_NAME accepts connections when it has loaded the dump: see its log."
