#!/bin/sh
# Asks the Application that deploys the database. The argument names a function.
# Values: application; owner_namespace, empty if it is not known.
# Variables: ARGOCD_CONTEXT, if the Application is in another cluster than its objects.
set -eu

#include objects.sh

#include inventory.sh

argo() { kubectl ${ARGOCD_CONTEXT:+"--context=$ARGOCD_CONTEXT"} "$@"; }
search() {
  if [ -n "$owner_namespace" ]; then set -- -n "$owner_namespace" "$@"; else set -- -A "$@"; fi
  argo get application.argoproj.io --field-selector "metadata.name=$application" "$@"
}
on() {
  verb=$1; shift
  place=$(search -o 'jsonpath={.items[*].metadata.namespace}') || place=
  case $place in '' | *' '*)
    fail "There is not exactly one Application $application." \
      'If Argo CD runs in another cluster, export ARGOCD_CONTEXT with the name of its context.'
  esac
  argo -n "$place" "$verb" application.argoproj.io "$application" "$@"
}
refresh() {
  on annotate --overwrite argocd.argoproj.io/refresh=normal > /dev/null || exit 1
  tries=0
  while true; do
    state=$(on get -o 'jsonpath={.metadata.annotations.argocd\.argoproj\.io/refresh}{.status.sync.status}') || exit 1
    case $state in Synced | OutOfSync) return ;; Unknown) fail "Argo CD cannot render $owner." ;; esac
    tries=$((tries + 1))
    [ "$tries" -lt 120 ] || fail "Argo CD does not refresh $owner."
    sleep 1
  done
}
# Without hooks, and without the objects that only the cluster has.
objects() {
  refresh
  all=$(on get -o 'jsonpath={range .status.resources[*]}{.kind}/{.name} {.hook}{.requiresPruning}{"\n"}{end}') || exit 1
  echo "$all" | sed -n 's/ $//p'
}
input() { echo "argocd app manifests $application"; }
pause() {
  automated=$(on get -o 'jsonpath={.spec.syncPolicy.automated}')
  if [ -n "$automated" ]; then echo "$automated" > automated.json; fi
  on patch --type=merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
  # The time in which a parent would undo it.
  sleep 5
}
paused() {
  state=$(on get -o 'jsonpath={.spec.syncPolicy.automated}{.operation}')
  [ -z "$state" ] || fail "Argo CD still syncs $owner." \
    'Pause its parent, or add /spec/syncPolicy to ignoreApplicationDifferences of its ApplicationSet.'
}
resume() {
  refresh
  if [ ! -e automated.json ]; then echo "Sync $owner: it had no automated sync."; return; fi
  on patch --type=merge -p "{\"spec\":{\"syncPolicy\":{\"automated\":$(cat automated.json)}}}"
}
gone() {
  found=$(search -o name)
  [ -z "$found" ] || fail "The cluster still has $owner."
}

"$1"
