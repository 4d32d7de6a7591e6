#!/bin/sh
# Checks a database whose objects show no tool. The argument names a function.
set -eu

#include objects.sh

check() {
  require_no_other_owner
  require_existing "$old_objects"
}

"$1"
