#!/bin/sh
# Runs the pods of a manifest to their end, and prints their logs. Fails unless all of them succeed.
# With --pull as the second argument, it is enough that their images are pulled.
# `kubectl wait` has one condition, and would wait until its timeout for a pod that has failed.
# Values: namespace.
set -eu
file=$1 mode=${2:-}
k() { kubectl -n "$namespace" "$@"; }
give_up() { echo "$*" >&2; k delete -f "$file" --wait=false; exit 1; }
show() { k get "$pod" -o "jsonpath=$1"; }
unscheduled='{.status.conditions[?(@.type=="PodScheduled")].reason}'
waiting='.status.containerStatuses[*].state.waiting'
k delete -f "$file" --ignore-not-found
k create -f "$file"
pods=$(k get -f "$file" -o name | grep ^pod/)
for pod in $pods; do
  last='' pulls=0 waits=0
  while true; do
    state=$(show "{.status.phase} $unscheduled{$waiting.reason}")
    if [ "$state" != "$last" ]; then echo "$pod: $state"; fi
    last=$state
    case $mode$state in
      --pullSucceeded* | --pullFailed*)
        ended=$(show '{.status.containerStatuses[?(@.imageID!="")].state.terminated.exitCode}' | wc -w)
        [ "$ended" -eq "$(show '{.spec.containers[*].name}' | wc -w)" ] ||
          give_up "$pod did not start: $(show '{.status.message}')"
        break ;;
      Succeeded*) k logs "$pod"; break ;;
      Failed*) k logs "$pod" || true; give_up "$pod has failed." ;;
      *Image*) pulls=$((pulls + 1)) ;;
      *Unschedulable*) waits=$((waits + 1)) ;;
    esac
    [ "$pulls" -le 30 ] || give_up "An image cannot be pulled: $(show "{$waiting.message}")"
    [ "$waits" -le 300 ] || give_up "No node takes $pod: $(show '{.status.conditions[*].message}')"
    sleep 1
  done
done
k delete -f "$file"
