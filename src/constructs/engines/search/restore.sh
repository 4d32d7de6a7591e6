#!/bin/bash
# Restores a file of backup.sh into a cluster without indices. It may run again. Another variable: FILE.

#include requests.sh

#include ../../toolkit/dumps/require-backup.sh
require_backup
if ! indices=$(tar -xOf "$FOLDER/$FILE" indices) || [ -z "$indices" ]; then
  refuse backup-damaged
  exit 1
fi
snapshot=$(tar -xOf "$FOLDER/$FILE" snapshot)
work="$snapshots/restore"

echo "Waiting for $HOST."
for ((round = 1; ; round++)); do
  if output=$(http_request GET '_cluster/health' 2>&1); then break; fi
  if ((round % 30 == 0)); then echo "$output" >&2; fi
  sleep 2
done
restored=$(restored_file)
if is_wanted "$restored"; then
  echo "$restored is restored already."
  exit 0
fi

found=$(list_indices)
if [ -z "$found" ]; then
  echo "Restoring $FILE."
  http_request DELETE _snapshot/restore > /dev/null
  rm -rf "$work"
  mkdir -p "$work"
  tar -xf "$FOLDER/$FILE" -C "$work"
  http_request PUT _snapshot/restore <<< "{\"type\":\"fs\",\"settings\":{\"location\":\"$REPOSITORY/restore/repository\",\"readonly\":true}}" > /dev/null
  # Users are not restored, so that the passwords in the Secrets stay valid.
  state='"include_global_state":true,"feature_states":["none"]'
  if [ -n "$TEMPLATES" ]; then
    state='"include_global_state":false'
    while IFS= read -r path && IFS= read -r body; do
      http_request PUT "$path" <<< "$body" > /dev/null || echo 'The restore goes on without this template or pipeline.' >&2
    done < "$work/templates"
  fi
  http_request POST "_snapshot/restore/$snapshot/_restore?wait_for_completion=true" > /dev/null \
    <<< "{\"indices\":\"${indices//$'\n'/,}\",\"ignore_unavailable\":true,$state}"
else
  # The servers go on with a restore whose Job was interrupted.
  sources=$(http_request GET '_cat/recovery?h=snapshot')
  if [[ $sources != *"$snapshot"* ]]; then
    refuse restore-target-has-data
    exit 1
  fi
fi

while true; do
  shards=$(http_request GET '_cat/shards?h=prirep,state')
  if ! grep -q '^p *INITIALIZING' <<< "$shards"; then break; fi
  sleep 5
done
if grep -q '^p *UNASSIGNED' <<< "$shards"; then
  echo "Some shards of $FILE are not restored. GET _cluster/allocation/explain says why. To begin again, delete the indices." >&2
  exit 1
fi
found=$(list_indices)
if missing=$(grep -vxF -e "$found" <<< "$indices"); then
  echo "These indices were closed or deleted during the backup, and are not in it:" $missing >&2
fi
http_request PUT _cluster/settings <<< "{\"persistent\":{\"cluster.metadata.restored\":\"$FILE\"}}" > /dev/null
http_request DELETE _snapshot/restore > /dev/null
rm -rf "$work"
echo "Restored $FILE."
