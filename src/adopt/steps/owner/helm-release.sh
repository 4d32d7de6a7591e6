#!/bin/sh
# Asks the HelmRelease that deploys the database. The argument names a function.
set -eu

#include objects.sh

#include inventory.sh

#include flux.sh

#include helm-records.sh

storage() {
  get -o 'jsonpath={.status.storageNamespace}' | grep . || fail "Flux shows no storageNamespace for $owner."
}
gone() {
  found=$(get --ignore-not-found -o name)
  [ -z "$found" ] || fail "The cluster still has $owner."
}

"$1"
