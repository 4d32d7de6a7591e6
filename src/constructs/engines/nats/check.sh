#!/bin/sh
# Tries each declared login. Every server has users of its own, so none that answers may refuse it.
#
# Variables: NATS_URL (which has to answer), PEERS (more URLs), NATS_CA with encryption.

set -eu
#include ../../toolkit/logins/check-logins.sh
#include client-home.sh

list_streams() { NATS_USER=$user NATS_PASSWORD=$password nats --server "$1" stream ls; }

log_in() {
  list_streams "$NATS_URL" > /dev/null || return
  for peer in $PEERS; do
    if answer=$(list_streams "$peer" 2>&1); then continue; fi
    case $answer in *Authorization*) echo "$peer: $answer"; return 1 ;; esac
  done
}
check_logins
