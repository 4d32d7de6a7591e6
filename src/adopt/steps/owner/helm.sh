#!/bin/sh
# Asks the release of Helm that deploys the database. The argument names a function.
# Values: owner_namespace.
set -eu

#include objects.sh

#include inventory.sh

#include helm-records.sh

storage() { echo "$owner_namespace"; }

"$1"
