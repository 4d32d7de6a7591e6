#!/bin/bash
# The readiness probe under OrderedReady. After a stop of all nodes, each waits for the others, which start only when
# it is ready. So a node that has not booted counts as ready for as long as the last pod does not exist.
# https://www.rabbitmq.com/docs/clustering#restarting-readiness-probes
# Values: port, last_pod, last_host.
: <> "/dev/tcp/127.0.0.1/$port" || { [ "$HOSTNAME" != "$last_pod" ] && ! getent hosts "$last_host"; }
