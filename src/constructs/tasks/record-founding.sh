#!/bin/sh
# Name: shared/record-founding.sh
# Writes the record that may-found.sh reads, when most servers are ready. For as long as the Job of a restore runs, the
# record lets empty servers start.
#
# Variables: RECORD (the name of the ConfigMap and of its owner), SET, LABELS (those of the servers), RESTORE (the name
# of that Job, or empty). Values: token_folder.

set -eu
trap 'exit 143' TERM INT
#include ../scripts/library/kubernetes-api.sh
#include ../scripts/library/refuse.sh

# The other objects may be applied after this Job, and a network policy may admit its pod only after seconds.
request() { api "$@" --retry 5 --retry-all-errors; }
# `api` knows only the core group, and a change of it would run each migration again. curl resolves the dots.
read_in_group() { request "../../../../apis/$1/v1/namespaces/$(cat "$token_folder/namespace")/$2?pretty=true"; }
fail() { refuse record-not-written; exit 1; }
patch() { request "configmaps/$RECORD$1" --request PATCH --header "Content-Type: $2" --data "$3" > /dev/null || fail; }
write() { patch '' application/merge-patch+json '{"data":{'"$1"'}}'; }
# Prints the first field of that name in the metadata, the spec or the status of `object`.
field() { printf '%s\n' "$object" | sed -n 's/^    "'"$1"'": "*\([^",]*\).*/\1/p' | head -n 1; }

object=$(request "serviceaccounts/$RECORD?pretty=true") || fail
owner='{"apiVersion":"v1","kind":"ServiceAccount","name":"'$RECORD'","uid":"'$(field uid)'"}'
# Server-side apply creates the ConfigMap: unlike a POST, a Role can allow that for one name.
patch '?fieldManager=cdk8s-stateful' application/apply-patch+yaml \
  '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"'"$RECORD"'","ownerReferences":['"$owner"']}}'
write '"labels":"'"$LABELS"'","restore":"'"$RESTORE"'"'

# A program without that Job takes the right to read it away, which ends the wait too.
while [ -n "$RESTORE" ] && object=$(read_in_group batch "jobs/$RESTORE"); do
  case $object in *'"type": "Complete"'* | *'"type": "Failed"'*) break ;; esac
  sleep 2 & wait "$!"
done
write '"restore":null'

while true; do
  object=$(read_in_group apps "statefulsets/$SET") || fail
  ready=$(field readyReplicas)
  if [ "$((ready * 2))" -gt "$(field replicas)" ]; then break; fi
  sleep 2 & wait "$!"
done
write '"founded":"'"$(field creationTimestamp)"'"'
echo "The ConfigMap $RECORD records that $SET exists."
