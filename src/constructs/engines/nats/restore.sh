#!/bin/sh
# Restores a file of backup.sh into a cluster without streams. It may run again. Other variables: FILE, and COPIES (of
# the stream RESTORED).

#include accounts.sh

#include ../../toolkit/dumps/require-backup.sh
require_backup
mkdir "$work"
tar -xf "$FOLDER/$FILE" -C "$work"
echo "Waiting for $NATS_URL."
for number in $numbers; do
  until log_in "$number"; nats stream ls > /dev/null 2>&1; do sleep 2; done
done
log_in 0

state=$(restore_record)
if is_wanted "$state"; then
  echo "$state is restored already."
  exit 0
fi
unknown=$(ls "$work")
for number in $numbers; do
  log_in "$number"
  unknown=$(printf '%s\n' "$unknown" | grep -vxF -e "$account") || true
  found=$(streams)
  if [ -n "$found" ] && [ "$state" != "$FILE, not all" ]; then
    refuse restore-target-has-data
    exit 1
  fi
done
if [ -n "$unknown" ]; then
  echo "$FILE has accounts that $NAME does not have:" $unknown. "Declare them with addDatabase." >&2
  exit 1
fi

echo "Restoring $FILE."
log_in 0
if [ -n "$state" ]; then
  nats stream edit RESTORED --description "$FILE, not all" --force
else
  nats stream add RESTORED --description "$FILE, not all" --subjects _RESTORED --replicas "$COPIES" --defaults
fi > /dev/null
for number in $numbers; do
  log_in "$number"
  found=$(streams)
  backed_up=$(ls "$work/$account" 2> /dev/null) || true
  for stream in $backed_up; do
    if ! printf '%s\n' "$found" | grep -qxF -e "$stream"; then nats stream restore --no-progress "$work/$account/$stream" > /dev/null; fi
  done
done
# The last step, so that an interrupted restore does not count as complete.
log_in 0
nats stream edit RESTORED --description "$FILE" --force > /dev/null
echo "Restored $FILE."
