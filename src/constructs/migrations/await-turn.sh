#!/bin/sh
# Name: shared/await-turn.sh
# Ends when a migration may begin: its Job is one of the applied commit, the declarations of that commit are in force,
# the rollouts before it have ended, no backup runs, and it has the lock of its database. It never fails, because a Job
# that has failed would not run when its commit is applied again.
#
# The ConfigMap of the accounts has a key for each current Job, with the checksum of the declarations. The lock is an
# annotation of the ConfigMap with the marks. It names a pod and its Job, and lasts until that pod has ended. That
# ConfigMap also has a key for the Job with the lock, without which the kubelet does not start its migration.
#
# Variables: ACCOUNTS (a Deployment and its ConfigMap), AFTER (RESOURCE/NAME...), GRACE (the seconds that their old pods
# may take to stop), POD_NAME, JOB, BACKUPS (an optional label selector), and those of await-port.sh and
# record-migration.sh. In another namespace than that of the servers, also SERVERS_NAMESPACE, and JOBS, a ConfigMap with
# the keys of the current Jobs. Values: token_folder.

set -u
trap 'exit 143' TERM INT
#include ../scripts/library/kubernetes-api.sh
#include ../scripts/library/object-fields.sh
#include ../scripts/library/refuse.sh

lock=cdk8s-stateful/running
jobs=${JOBS:-$ACCOUNTS}
accounts=${SERVERS_NAMESPACE:+../$SERVERS_NAMESPACE/}deployments/$ACCOUNTS
# api begins with the path of the core group, and curl resolves the dots.
apps=../../../../apis/apps/v1/namespaces/$(cat "$token_folder/namespace")

# fetch PATH [OPTION...] reads an object for `field`.
fetch() { answer=$(api "$@") && fields=$(printf %s "$answer" | object_fields); }
field() { printf '%s\n' "$fields" | awk -v path="$1" '$1 == path { print $2 }'; }

# read_checksum JOB sets `checksum`, which is empty unless the Job is current.
read_checksum() { fetch "configmaps/$jobs" && checksum=$(field "data..job-${1##*-}"); }

# is_rolled_out RESOURCE/NAME PATH VALUE. The value shows that the workload is that of this commit.
is_rolled_out() {
  fetch "$apps/$1" && [ "$(field "$2")" = "$3" ] || return
  [ "$(field status.observedGeneration)" = "$(field metadata.generation)" ] || return
  for name in replicas updatedReplicas readyReplicas; do
    count=$(field "status.$name")
    [ "${count:-0}" = "$(field spec.replicas)" ] || return
  done
}

# may_follow POD JOB: that pod has ended, or its migration cannot start and its Job is no longer current.
may_follow() {
  fetch "pods/$1" --no-fail || return
  case $(field reason)$(field status.phase) in NotFound | Succeeded | Failed) return 0 ;; esac
  field status.initContainerStatuses.state.waiting.reason | grep -qE 'Image|ConfigError' || return
  read_checksum "$2" && [ -z "$checksum" ]
}

patch_marks() { fetch "configmaps/$CONFIG_MAP$1" --request PATCH --header "Content-Type: application/$2" --data "$3"; }

# Server-side apply creates the ConfigMap. With its resourceVersion, the API server lets only one of two pods go on.
take_lock() {
  labels='{"app.kubernetes.io/part-of":"'$SET'"}'
  patch_marks '?fieldManager=cdk8s-stateful' apply-patch+yaml \
    '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"'"$CONFIG_MAP"'","labels":'"$labels"'}}' || return
  holder=$(field "metadata.annotations.$lock") version=$(field metadata.resourceVersion)
  if [ -n "$holder" ] && [ "$holder" != "$POD_NAME/$JOB" ]; then
    awaited="the migration in the pod ${holder%/*}"
    may_follow "${holder%/*}" "${holder#*/}" || return
  fi
  [ -n "$version" ] || return
  keys='".lock-'${JOB##*-}'":"'$POD_NAME'"'
  if [ -n "$holder" ] && [ "${holder#*/}" != "$JOB" ]; then keys=$keys',".lock-'${holder##*-}'":null'; fi
  metadata='{"resourceVersion":"'$version'","annotations":{"'$lock'":"'$POD_NAME/$JOB'"}}'
  patch_marks '' merge-patch+json '{"metadata":'"$metadata"',"data":{'"$keys"'}}'
}

# Fails with the reason in `awaited`.
is_due() {
  awaited="the ConfigMap $jobs"
  read_checksum "$JOB" || return
  if [ -z "$checksum" ]; then
    refuse migration-not-current
    return 1
  fi
  clear_refusal
  awaited="the declared databases, roles and extensions: see the logs of the Deployment $ACCOUNTS"
  is_rolled_out "$accounts" spec.template.metadata.annotations.cdk8s-stateful/accounts "$checksum" || return
  for workload in $AFTER; do
    awaited="the rollout of $workload"
    is_rolled_out "$workload" "metadata.annotations.cdk8s-stateful/$KEY" follows || return
  done
}

# A pod that only uploads, or that cannot start, holds no locks. The API server gives the name before the state.
has_no_dump() {
  if [ -z "${BACKUPS:-}" ]; then return 0; fi
  fetch "pods?labelSelector=$BACKUPS" || return
  printf '%s\n' "$fields" | awk '
    $1 ~ /ontainerStatuses\.name$/ { container = $2 }
    $1 ~ /ontainerStatuses\.state\.running\.startedAt$/ && container == "backup" { exit 1 }'
}

may_begin() {
  is_due || return
  # The status of a Deployment does not count pods that are stopping.
  if [ "$GRACE" != 0 ]; then
    sleep "$GRACE" & wait "$!"
    is_due || return
  fi
  awaited='the running backup, whose locks would block the application. To go on at once, delete its Job'
  has_no_dump || return
  awaited="the lock in the ConfigMap $CONFIG_MAP"
  take_lock
}

reported=
until may_begin; do
  if [ "$awaited" != "$reported" ]; then echo "Waiting for $awaited."; fi
  reported=$awaited
  sleep 5 & wait "$!"
done
#include await-port.sh
