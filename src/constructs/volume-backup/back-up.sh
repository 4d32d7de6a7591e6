#!/bin/sh
# Name: volumes/back-up.sh
# Answers one HTTP request of request-backups.sh. The last line of the answer is `Result:`, if the request has succeeded.
# The log of the container is the descriptor 9.
#
# Variables: NAME, NAMESPACE, ROOTS and PATHS with one path in each line, and the variables of repository.sh. For a StatefulSet,
# POD_NAME and FIRST_ORDINAL. With a command, SNAPSHOT. Values: files_folder, control_folder, work_folder, marker.

set -euf
exec 2>&9
#include ../scripts/library/refuse.sh
#include repository.sh
IFS='
'

# Only those who can read the repository know its id. It also shows that both sides mean the same repository.
is_authorized() {
  if [ "$token" = "$(cat "$work_folder/id" 2> /dev/null)" ]; then return 0; fi
  timeout 50 restic "$password_option" --no-lock cat config | jq --raw-output .id > "$work_folder/id"
  [ "$token" = "$(cat "$work_folder/id")" ]
}

# A volume that was replaced has no marker, so its backups begin another history.
print_history() {
  found=$(for root in $ROOTS; do
    grep -s -m 1 -x -E '[a-z0-9-]{1,40}' "$files_folder$root/$marker-history" || echo none
  done | sort -u)
  if [ "$(echo "$found" | wc -l)" = 1 ]; then echo "$found"; else echo none; fi
}

write_history() {
  if [ "$(print_history)" = "$history" ]; then return 0; fi
  for root in $ROOTS; do
    echo "$history" > "$files_folder$root/$marker-history" || { refuse volume-not-writable; exit 1; }
  done
}

clear_snapshot() {
  if [ -z "${SNAPSHOT:-}" ]; then return 0; fi
  rm -f "$control_folder/request" "$control_folder/running"
  chmod -R u+rwX "$SNAPSHOT" 2> /dev/null || true
  find "$SNAPSHOT" -mindepth 1 -maxdepth 1 -exec rm -rf {} +
}

# run-command.sh stops the command when the file `running` goes.
write_snapshot() {
  clear_snapshot
  # That script may still be ending an earlier command.
  sleep 2
  clear_snapshot
  rm -f "$control_folder/status"
  : > "$control_folder/request"
  waited=0
  until [ -s "$control_folder/status" ]; do
    if [ -e "$work_folder/abandoned" ]; then exit 1; fi
    if [ -e "$control_folder/request" ] && [ "$waited" -gt 60 ]; then refuse snapshot-not-started; exit 1; fi
    waited=$((waited + 1))
    sleep 1
  done
  tail -n 20 "$control_folder/output"
  echo
  status=$(cat "$control_folder/status")
  if [ "$status" = full ]; then refuse snapshot-disk-full; exit 1; fi
  if [ "$status" != 0 ]; then refuse snapshot-failed; exit 1; fi
  if [ -z "$(find "$SNAPSHOT" -type f -size +0 | head -n 1)" ]; then refuse snapshot-empty; exit 1; fi
}

# A lock of a process that was killed counts for 30 minutes.
with_lock() {
  while true; do
    status=0
    run_restic "$@" > "$work_folder/output" || status=$?
    if [ "$status" != 11 ] || [ -e "$work_folder/abandoned" ]; then return "$status"; fi
    run_restic unlock
    sleep 10
  done
}

back_up() {
  trap clear_snapshot EXIT
  for root in $ROOTS; do
    if [ -n "$(find "$files_folder$root" -maxdepth 1 -name "$marker-restored-*")" ]; then refuse volume-half-restored; exit 1; fi
  done
  set -- ${SNAPSHOT:+"$SNAPSHOT"}
  for path in ${PATHS:-}; do
    if [ ! -e "$files_folder$path" ] || [ -L "$files_folder$path" ]; then refuse immutable-path-missing; exit 1; fi
    set -- "$@" "$files_folder$path"
  done
  write_history
  # The snapshot comes first, so that the backup has each file to which the snapshot refers.
  if [ -n "${SNAPSHOT:-}" ]; then write_snapshot; fi
  if [ "$members" = all ]; then ordinal=0; fi
  with_lock backup --no-scan "--host=$NAMESPACE/$NAME-$ordinal" "--tag=history=$history" "--tag=members=$members" \
    --exclude=lost+found "--exclude=$marker-*" -- "$@" || true
  grep -E '^(Files|Added|processed|snapshot)' "$work_folder/output" || true
  if [ "$status" = 3 ]; then
    with_lock tag --add=incomplete "$(sed -n 's/^snapshot \([0-9a-f]*\) saved$/\1/p' "$work_folder/output")" || true
    refuse files-not-readable
    exit 1
  fi
  if [ "$status" != 0 ]; then refuse_status "$status"; fi
  echo 'Result: saved'
}

# The work ends with the Job that has asked for it.
watch_client() {
  while sleep 2; do
    if ! echo 2> /dev/null; then
      : > "$work_folder/abandoned"
      killall -q restic || true
    fi
  done
}

answer() {
  case $action in
    describe) echo "Result: $ordinal $(print_history)" ;;
    join) write_history && echo 'Result: joined' ;;
    back-up) back_up ;;
  esac
}

request=$(timeout 5 awk '{ sub(/\r$/, "") } NR == 1 { path = $2 } $1 == "Authorization:" { token = $3 }
  $0 == "" || NR > 50 { print "/" token path; exit }')
echo "$request" | grep -qxE '/[0-9a-f]{64}/(describe|(join|back-up)/[a-z0-9-]{1,40}/(all|[0-9]+))' || exit 0
IFS=/ read -r _ token action history members << END
$request
END
ordinal=0
if [ -n "${POD_NAME:-}" ]; then ordinal=$((${POD_NAME##*-} - FIRST_ORDINAL)); fi
rm -f "$work_folder/abandoned"
trap '' PIPE
printf 'HTTP/1.0 200 OK\r\n\r\n'
open_repository
is_authorized || { refuse volume-backups-stranger; exit 0; } 2>&1
watch_client &
watcher=$!
trap 'kill "$watcher"' EXIT
answer 2>&1 | while read -r line; do
  if [ "$action" = back-up ]; then printf '%s\n' "$line" >&9; fi
  printf '%s\n' "$line" 2> /dev/null || true
done
