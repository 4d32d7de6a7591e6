#!/bin/bash
# Starts a member of an ensemble, run with -e. With a new volume, it finds its id in its line of zoo.cfg.
# Values: data, the data folder.
if [ ! -s "$data/myid" ]; then
  mkdir -p "$data"
  sed -nE "s/^server\.([0-9]+)=$HOSTNAME(\.|:).*/\1/p" /conf/zoo.cfg > "$data/myid"
fi
# A server that has waited for a leader has the epoch -1, and would refuse to found an ensemble: QuorumPeer.java
grep -lsx -e -1 "$data"/version-2/*Epoch | xargs rm -f
exec zkServer.sh start-foreground
