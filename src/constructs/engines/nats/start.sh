#!/bin/sh
# Starts the server with the arguments, and has it load a renewed certificate and changed accounts.
#
# Variables: CERTIFICATES with encryption. Values: those of declared-users.sh.

#include ../../toolkit/tls/watch-certificates.sh
#include declared-users.sh
reload() { kill -HUP $$; }
apply_accounts() { if write_accounts; then reload; fi; }

watch_certificates reload
if [ -d /accounts ]; then
  write_accounts
  # The server handles the signal only once it has read its configuration.
  { sleep 5; watch_accounts true apply_accounts; } &
fi
exec nats-server "$@"
