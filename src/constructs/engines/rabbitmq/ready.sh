#!/bin/bash
# Succeeds if the server accepts clients. start.sh creates /tmp/prepared once it has tried its Erlang expressions: if a
# later release refuses them, the server still becomes ready.
#
# Values: client_port.

#include ../../scripts/library/print-refusal.sh
print_refusal
[ -e /tmp/prepared ] && : < "/dev/tcp/127.0.0.1/$client_port"
