#!/bin/sh
# Makes the first pod the primary, because the old server starts on its PVC. A primary that a scale-down removes hands
# over to a server that stays.
# Values: namespace; name, that of the StatefulSet; others, its further pods.
set -eu
#include ../../steps/fail.sh
k() { kubectl -n "$namespace" "$@"; }

set=$(k get statefulset "$name" --ignore-not-found -o name)
if [ -n "$set" ]; then k scale "$set" --replicas=1; fi
# shellcheck disable=SC2086 # Each word is a pod.
k wait pod $others --for=delete --timeout=600s
for _ in $(seq 90); do
  # Patroni notes here which server has all commits. Without that note, no new server has started.
  leader=$(k get configmap "$name-sync" --ignore-not-found -o 'jsonpath={.metadata.annotations.leader}')
  if [ "${leader:-$name-0}" = "$name-0" ]; then exit; fi
  sleep 1
done
fail "$leader has commits that $name-0 may lack. Apply the new manifest, wait until all pods are ready, and type" \
  'this step again.'
