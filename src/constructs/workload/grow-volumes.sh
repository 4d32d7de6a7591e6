#!/bin/sh
# Name: shared/grow-volumes.sh
# Doubles each PVC of this pod when two thirds of it are used, up to its limit, and keeps it as large as its peers.
# It never exits: a pod whose sidecar has ended is not ready. All sizes are in KiB.
#
# Variables: POD_NAME, and either SELECTOR (the labels of the PVCs) or EXISTING_CLAIM. Values: volumes_folder,
# limits_folder, started_file, checked_annotation, refusal_annotation, report_period, and those of kubernetes-api.sh.

#include ../scripts/library/kubernetes-api.sh
#include ../scripts/library/object-fields.sh
#include ../scripts/library/refuse.sh

# Prints the fields of the answer, which is a Status if the API server refuses. Prints nothing without an answer.
ask() { api "$@" --no-fail --max-time 5 | object_fields; }

# change JSON [QUERY] patches the PVC.
change() {
  ask "persistentvolumeclaims/$claim?fieldManager=grow-volumes${2:-}" --request PATCH \
    --header 'Content-Type: application/merge-patch+json' --data "$1"
}

# field FIELDS PATH
field() { printf '%s\n' "$1" | awk -v path="$2" '$1 == path { sub(/^[^ ]* /, ""); gsub(/[^ -~]|[?]/, ""); print; exit }'; }

# Prints the largest of the quantities on stdin, or 0.
kibibytes() {
  awk '{
      unit = $1; sub(/^[0-9.]+([eE][0-9]+)?/, "", unit)
      power = unit == "" ? 0 : index("KMGTPE", unit == "k" ? "K" : substr(unit, 1, 1))
      size = ($1 + 0) / (unit == "m" ? 1024000 : 1024)
      while (power-- > 0) size *= unit ~ /i$/ ? 1024 : 1000
      if (size > largest) largest = size
    } END { printf "%.0f\n", largest }'
}

quantity() {
  if [ $(($1 % 1048576)) = 0 ]; then echo "$(($1 / 1048576))Gi"; elif [ $(($1 % 1024)) = 0 ]; then echo "$(($1 / 1024))Mi"; else echo "$1Ki"; fi
}

# Prints the largest request that a PVC of this template has been granted. So no refused request spreads to the peers.
size_of_peers() {
  if [ -n "${EXISTING_CLAIM:-}" ]; then echo 0; return; fi
  ask "persistentvolumeclaims?resourceVersion=0&labelSelector=$SELECTOR" | awk -v names="^${claim%-*}-[0-9]+\$" '
    $1 == "items.metadata.name" { name = $2 }
    $1 == "items.spec.resources.requests.storage" { request = $2 }
    $1 == "items.status.capacity.storage" && name ~ names { print request, $2 }' | sort -u |
    while read -r its_request its_capacity; do
      if [ "$(echo "$its_capacity" | kibibytes)" -ge "$(echo "$its_request" | kibibytes)" ]; then echo "$its_request"; fi
    done | kibibytes
}

# Sets `room`, the size of the file system, and succeeds if two thirds of it are used.
is_filling() {
  usage=$(df -Pk "$volumes_folder/$volume" | awk 'NR == 2 { print $3, $4 }')
  usage=${usage:-0 0}
  used=${usage% *} free=${usage#* }
  room=$((used + free))
  [ "$used" -gt $((2 * free)) ]
}

# request SIZE [QUERY] asks for a size, unless somebody has changed the PVC since it was read.
request() {
  wanted=$(quantity "$1")
  answer=$(change "{\"metadata\": {\"resourceVersion\": \"$version\"}, \"spec\": {\"resources\": {\"requests\": {\"storage\": \"$wanted\"}}}}" "${2:-}")
  if [ "$(field "$answer" kind)" = PersistentVolumeClaim ]; then return 0; fi
  reason=$(field "$answer" message)
  case $(field "$answer" code):$reason in
    # The next round tries again.
    : | 409:*) has_answer= ;;
    *'must support resize'*) refuse growth-class ;;
    *'exceeded quota'*) refuse growth-quota ;;
    *) refuse growth-refused ;;
  esac
  is_refused=true
  return 1
}

# Writes the time and the present refusal into annotations of the PVC, where `diagnose` reads them.
report() {
  if [ -z "$is_refused" ]; then refusal=; clear_refusal; fi
  if [ "$refusal" = "${reported:-}" ] && [ -z "$is_due" ]; then return; fi
  text=$(printf '%s\n' "$refusal" | sed 's/[\\"]/\\&/g' | awk '{ printf "%s%s", (NR > 1 ? "\\n" : ""), $0 }')
  if [ -n "$text" ]; then text="\"$text\""; else text=null; fi
  now=$(date -u +%Y-%m-%dT%H:%M:%SZ)
  answer=$(change "{\"metadata\": {\"annotations\": {\"$checked_annotation\": \"$now\", \"$refusal_annotation\": $text}}}")
  if [ "$(field "$answer" kind)" != PersistentVolumeClaim ]; then return; fi
  reported=$refusal reported_at=$(date +%s)
}

# The storage has refused the present request for good. That status stays until the resizer has tried another one.
is_infeasible() {
  case $(field "$own" status.allocatedResourceStatuses.storage) in ControllerResizeInfeasible | ControllerResizeFailed) ;; *) return 1 ;; esac
  [ "$(field "$own" status.allocatedResources.storage | kibibytes)" = "$requested" ]
}

# Asks for half of the refused step, in whole GiB. A request has to stay above the capacity.
halve_step() {
  half=$(((capacity + requested) / 2 / 1048576 * 1048576))
  if [ "$half" -le "$capacity" ]; then
    wanted=$(quantity "$requested") is_refused=true
    refuse growth-infeasible
  elif request "$half"; then
    is_growing=true
    echo "The storage has refused that size, so the PVC $claim grows only to $wanted."
  fi
}

# One round for one volume. Sets `is_growing` while the PVC waits for a larger size.
tend() {
  claim=${EXISTING_CLAIM:-$volume-$POD_NAME} is_growing='' is_refused='' is_due='' has_answer=true
  if [ $(($(date +%s) - ${reported_at:-0})) -ge "$report_period" ]; then is_due=true; fi
  least=$(cat "$limits_folder/$volume.storage" | kibibytes)
  most=$(cat "$limits_folder/$volume.maxStorage" | kibibytes)
  own=$(ask "persistentvolumeclaims/$claim")
  if [ "$(field "$own" kind)" != PersistentVolumeClaim ]; then
    reason=$(field "$own" message)
    echo "Cannot read the PVC $claim, so it does not grow. ${reason:-The API server does not answer.}" >&2
    return
  fi
  version=$(field "$own" metadata.resourceVersion)
  requested=$(field "$own" spec.resources.requests.storage | kibibytes)
  capacity=$(field "$own" status.capacity.storage | kibibytes)
  limit=$(quantity "$most")
  # Whole MiB, because a cloud may have rounded the capacity.
  doubled=$((2 * (capacity / 1024) * 1024))
  if [ "$doubled" -gt "$most" ]; then doubled=$most; fi
  target=$(size_of_peers)
  if [ "$target" -lt "$least" ]; then target=$least; fi
  if [ "$target" -gt "$most" ]; then target=$most; fi
  if is_filling; then needs_room=true; else needs_room=''; fi

  if [ "$most" = 0 ]; then
    is_refused=true; refuse growth-without-limit
  elif [ "$capacity" -lt "$requested" ] && is_infeasible; then
    halve_step
  elif [ "$capacity" -lt "$requested" ]; then
    # A further request would add to a step that the cloud has not taken yet (topolvm/pvc-autoresizer#296).
    is_growing=true
  elif [ $((2 * room)) -gt $((3 * capacity)) ]; then
    is_refused=true; refuse growth-not-measured
  elif [ -n "$needs_room" ] && [ $((5 * room)) -lt $((3 * capacity)) ]; then
    # The last step has given no room, so further steps would only run up to the limit.
    is_refused=true; refuse growth-not-resized
  else
    if [ -n "$needs_room" ] && [ "$target" -lt "$doubled" ]; then target=$doubled; fi
    if [ "$target" -gt "$capacity" ]; then
      if request "$target"; then is_growing=true; echo "The PVC $claim grows to $wanted."; fi
    elif [ -n "$needs_room" ]; then
      is_refused=true; refuse growth-at-limit
    elif [ "$doubled" -gt "$capacity" ] && [ -n "$is_due${reported:-}" ]; then
      # A dry run shows a class or a quota that would refuse the next step, long before the volume fills.
      request "$doubled" '&dryRun=All'
    fi
  fi
  if [ -n "$has_answer" ]; then report; fi
}

keep_growing() {
  rounds=0
  while true; do
    if [ $((rounds % 6)) = 0 ] || is_filling; then tend; fi
    rounds=$((rounds + 1))
    sleep 10
  done
}

# An empty volume gets the size of its peers before a server copies them, if that takes at most two minutes.
await_size() {
  for file in "$volumes_folder/$volume"/*; do
    if [ -e "$file" ] && [ "${file##*/}" != lost+found ]; then return; fi
  done
  while [ "$(date +%s)" -lt "$deadline" ]; do
    tend
    if [ -z "$is_growing" ]; then return; fi
    sleep 2
  done
}

trap 'exit 0' TERM
deadline=$(($(date +%s) + 120))
for folder in "$volumes_folder"/*; do
  volume=${folder##*/}
  await_size &
  wait "$!"
done
: > "$started_file"
for folder in "$volumes_folder"/*; do
  volume=${folder##*/}
  keep_growing &
done
while true; do
  sleep 3600 &
  wait "$!"
done
