#!/bin/bash
# The port opens once the server has the metadata of the cluster, which needs a leader of the controllers. /tmp/behind
# exists from the start of a server until its copies are in sync, and before it restarts by itself.

#include ../../scripts/library/print-refusal.sh
print_refusal
[ ! -e /tmp/behind ] && : < /dev/tcp/127.0.0.1/9092
