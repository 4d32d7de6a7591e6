#!/bin/sh
# Succeeds once the server has loaded its data. The password of its start stays valid.

#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
require_space "$DATA"
if [ -n "$PASSWORD" ]; then REDISCLI_AUTH=$(printf %s "$PASSWORD" | tr -d '\r'); export REDISCLI_AUTH; fi
"$(command -v valkey-cli || command -v redis-cli)" ${CERTIFICATES:+--tls --insecure} ping | grep -q PONG
