#!/bin/sh
# Name: volumes/request-backups.sh
# Asks the ready pods behind a headless Service for their backups, and then lets old backups expire.
#
# Variables: SERVICE, NAMESPACE, MEMBERS, and the variables of repository.sh. With a retention, RETENTION_DAYS.
# MEMBERS is the number of members with data of their own, or `all` if one backup serves all. Values: port, work_folder.

set -eu
#include ../scripts/library/refuse.sh
#include repository.sh
#include snapshots.sh

print_id() { run_restic --no-lock cat config > "$work_folder/config" && jq --raw-output .id "$work_folder/config"; }

# ask ADDRESS PATH prints the answer as it comes, and sets `result`. A pod answers one request at a time.
ask() {
  case $1 in *:*) host="[$1]" ;; *) host=$1 ;; esac
  for _ in 1 2 3; do
    wget -q -Y off -T 60 -O - --header "Authorization: Bearer $token" "http://$host:$port/$2" 2> "$work_folder/error" |
      tee "$work_folder/answer" | while IFS= read -r line; do
      case $line in '' | Result:*) ;; *) printf '%s\n' "$line" ;; esac
    done
    if [ -s "$work_folder/answer" ] || ! grep -q -e refused -e reset "$work_folder/error"; then break; fi
    sleep 2
  done
  # An empty line, which keeps the connection alive, may follow the result.
  result=$(grep . "$work_folder/answer" | sed -n '$s/^Result: //p')
  if [ -z "$result" ]; then cat "$work_folder/error"; return 1; fi
}

# Writes a line `ORDINAL HISTORY ADDRESS` for each pod that answers.
find_members() {
  : > "$work_folder/found"
  for address in $(getent ahosts "$SERVICE.$NAMESPACE.svc" | awk '{ print $1 }' | sort -u); do
    if ask "$address" describe; then echo "$result $address" >> "$work_folder/found"; fi
  done
  sort -n "$work_folder/found" > "$work_folder/members"
}

new_history() { od -An -N8 -tx1 /dev/urandom | tr -d ' \n'; }

# One backup of the history that most pods have. A pod with a new volume joins that history, and is asked last.
back_up_one() {
  history=$(awk '$2 != "none" { print $2 }' "$work_folder/members" | sort | uniq -c | sort -rn | awk 'NR == 1 { print $2 }')
  history=${history:-$(new_history)}
  newcomers=$(awk -v history="$history" '$2 != history { print $3 }' "$work_folder/members")
  known=$(awk -v history="$history" '$2 == history { print $3 }' "$work_folder/members")
  for address in ${known:-$newcomers}; do
    echo "Asking $address for a backup."
    ask "$address" "back-up/$history/all" || continue
    for newcomer in $newcomers; do ask "$newcomer" "join/$history/all" || true; done
    return 0
  done
  has_failed=true
}

# Takes the ordinals out of `missing` whose pods answer.
back_up_each() {
  waiting=$missing missing=''
  for ordinal in $waiting; do
    member=$(awk -v ordinal="$ordinal" '$1 == ordinal { print $2, $3; exit }' "$work_folder/members")
    if [ -z "$member" ]; then missing="$missing $ordinal"; continue; fi
    history=${member% *}
    if [ "$history" = none ]; then history=$(new_history); fi
    echo "Asking the member $ordinal for a backup."
    ask "${member#* }" "back-up/$history/$MEMBERS" || has_failed=true
  done
}

# Of the present history of each member, all backups stay that a restore to a time within the retention needs.
expire() {
  list_backups
  cutoff=$(date -u -d "@$(($(date +%s) - RETENTION_DAYS * 86400))" +%Y-%m-%dT%H:%M:%SZ)
  query 'map(select(.namespace == $namespace)) | group_by(.ordinal)[] | last_history as $own
    | (($own | before_shrinking) + [$own | map(select(.time < $cutoff)) | last // empty] | map(.id)) as $kept
    | .[] | select(.history == $own[0].history and .time < $cutoff and (.id | IN($kept[]) | not)) | .id' \
    --arg namespace "$NAMESPACE" --arg cutoff "$cutoff" > "$work_folder/expired"
  if [ ! -s "$work_folder/expired" ]; then return 0; fi
  run_restic unlock
  set --
  while read -r id && [ "$#" -lt 2000 ]; do set -- "$@" "$id"; done < "$work_folder/expired"
  status=0
  run_restic forget --prune "$@" || status=$?
  case $status in
    0) ;;
    11) echo 'The repository is locked, so the old backups expire after a later backup.' ;;
    *) refuse_status "$status" ;;
  esac
}

request_backups() {
  open_repository
  status=0
  token=$(print_id 2> "$work_folder/error") || status=$?
  if [ "$status" = 10 ]; then
    run_restic init || refuse_status "$?"
    token=$(print_id) || refuse_status "$?"
  elif [ "$status" != 0 ]; then
    cat "$work_folder/error"
    refuse_status "$status"
  fi

  has_failed='' missing=all
  if [ "$MEMBERS" != all ]; then missing=$(seq 0 "$((MEMBERS - 1))"); fi
  deadline=$(($(date +%s) + 300))
  while true; do
    find_members
    if [ "$MEMBERS" != all ]; then back_up_each; elif [ -s "$work_folder/members" ]; then missing=''; back_up_one; fi
    if [ -z "$missing" ]; then break; fi
    if [ "$(date +%s)" -gt "$deadline" ]; then missing=${missing# }; refuse volume-backups-silent; exit 1; fi
    sleep 5
  done
  if [ -n "$has_failed" ]; then exit 1; fi
  if [ -n "${RETENTION_DAYS:-}" ]; then expire; fi
}

until_stopped request_backups
