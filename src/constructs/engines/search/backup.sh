#!/bin/bash
# Lets the servers write a snapshot to a new repository, packs that into one file, and deletes the oldest backups. So
# each file is complete by itself. Another variable: KEEP.

#include requests.sh
#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh
#include ../../scripts/library/await-server.sh

await_server send ''
before=$(list_indices)
if [ -z "$before" ]; then
  echo "$NAME has no indices yet."
  exit 0
fi

restored=$(restored_file)
repositories=$(http_request GET _snapshot)
if [ -n "$restored" ]; then origin=restored; elif [[ $repositories = *'"restore":'* ]]; then require_restored empty; fi
history=$(http_request GET '_cluster/state/version?filter_path=cluster_uuid' | cut -d '"' -f 4)

http_request DELETE _snapshot/scheduled-backup > /dev/null
rm -rf "$snapshots"/backup-*
begin_backup .tar
snapshot="backup-$(date -u +%Y%m%d-%H%M%S)"
work="$snapshots/$snapshot"
mkdir -p "$work"
trap 'abandon_backup; http_request DELETE _snapshot/scheduled-backup > /dev/null && rm -rf "$work"' EXIT
http_request PUT _snapshot/scheduled-backup <<< "{\"type\":\"fs\",\"settings\":{\"location\":\"$REPOSITORY/$snapshot/repository\"}}" > /dev/null || {
  echo 'If the servers cannot verify the repository, the PVC with the backups is not one that all nodes share (ReadWriteMany).' >&2
  exit 1
}
answer=$(http_request PUT "_snapshot/scheduled-backup/$snapshot?wait_for_completion=true" <<< '{"include_global_state":true}')
if [[ $answer != *'"state":"SUCCESS"'* ]]; then
  echo "The snapshot is incomplete: $answer" >&2
  exit 1
fi
echo "$snapshot" > "$work/snapshot"
{ echo "$before"; list_indices; } | sort -u > "$work/indices"
# Save templates and pipelines in the order of their dependencies: the path of a request on one line, its body on the
# next.
if [ -n "$TEMPLATES" ]; then
  for kind in _ingest/pipeline _component_template _index_template _template; do
    case $kind in
      _*_template) all=$(http_request GET "$kind?filter_path=*.name" | names) ;;
      *) all=$(http_request GET "$kind?pretty" | sed -n 's/^  "\(.*\)" : {.*/\1/p') ;;
    esac
    while IFS= read -r name; do
      if [ -z "$name" ]; then continue; fi
      path="$kind/$(printf %s "$name" | od -An -v -tx1 | tr -d '\n' | tr ' ' %)"
      answer=$(http_request GET "$path")
      case $kind in
        _*_template) body=${answer#*'",'*'_template":'} && body=${body%???} ;;
        *) body=${answer#*'":'} && body=${body%?} ;;
      esac
      printf '%s\n' "$path" "$body"
    done <<< "$all"
  done > "$work/templates"
fi
# The list of indices comes last, so a file without it is incomplete.
(umask 077; tar -cf "$new" -C "$work" repository snapshot ${TEMPLATES:+templates} indices)
finish_backup
