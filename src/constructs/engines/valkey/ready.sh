#!/bin/sh
# Succeeds if the server is the primary, or a replica that is connected to it. A primary that the Sentinels do not
# confirm fails, so that its refusal reaches the events.

. "$(dirname "$0")/library.sh"
#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
require_space "$DATA"
if is_serving && [ ! -e "$unconfirmed" ]; then exit 0; fi
print_refusal || true
exit 1
