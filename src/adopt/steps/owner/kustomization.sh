#!/bin/sh
# Asks the Kustomization that deploys the database. The argument names a function.
set -eu

#include objects.sh

#include inventory.sh

#include flux.sh

objects() {
  entries=$(get -o 'jsonpath={range .status.inventory.entries[*]}{.id}{"\n"}{end}') || exit 1
  echo "$entries" | awk -F _ '{ print $NF "/" $2 }'
}
input() { echo "$live, and the kinds of these objects"; }

"$1"
