#!/bin/sh
# Succeeds if the server is the primary, or a replica that is connected to it.

. "$(dirname "$0")/library.sh"
#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
require_space "$DATA"
if is_serving; then exit 0; fi
print_refusal || true
exit 1
