#!/bin/sh
# Succeeds if the server runs. That includes loading its data: a restart would begin it again.

. "$(dirname "$0")/library.sh"
if [ -e "$closed" ] || [ -n "$(send_command 127.0.0.1 6379 ping)" ]; then exit 0; fi
print_refusal || true
exit 1
