#!/bin/bash
# The readiness probe, run with -e. After a start, a node is ready when the shards have recovered, so that the next may
# stop. From then on it only has to answer.
# Values: waits_for_shards, false if the other pods start only after this one. Variables: PASSWORD.
password=$PASSWORD
#include ask.sh
if [ "$waits_for_shards" = true ]; then
  [ -e /tmp/joined ] || ask '_cluster/health?wait_for_events=high&wait_for_no_initializing_shards=true&timeout=5s'
  touch /tmp/joined
fi
ask '_cluster/health?local=true'
