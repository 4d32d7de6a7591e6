# Chooses the backup that a pod restores. Needs snapshots.sh.
#
# Variables: NAMESPACE, REPLICAS, SAME_DATA, and if the user has named them, FROM_NAMESPACE and UNTIL.
# Also uses the functions query and list_backups.

# choose ORDINAL sets `id`, `members` and `newest`, which are empty without a backup. It exits if the choice is in doubt.
choose() {
  choice=$(query 'whole | map(select(.ordinal == $ordinal and ($until == "" or .time[0:19] <= $until[0:19])))
    | (map(.namespace) | unique) as $owners
    | (if $from != "" then $from elif ($owners | length) == 1 then $owners[0] elif last.namespace == $own then $own else null end) as $owner
    | if $owner == null and length > 0 then "owners - - - " + ($owners | join(","))
      else map(select(.namespace == $owner)) | select(length > 0) | last_history as $own | last as $newest
        | (map(.history) | index([$newest.history])) as $first
        | (if $newest.history | startswith("restored-") then .[$first:] else . end | map(select(.history != $newest.history))
          + ($own | before_shrinking) | max_by(.time)) as $other
        | [if $other and $until == "" then "doubt" else "found" end, $newest.id, $newest.members, $newest.time, $other.time // "-"]
        | join(" ")
      end' --arg ordinal "$1" --arg own "$NAMESPACE" --arg from "${FROM_NAMESPACE:-}" --arg until "${UNTIL:-}")
  IFS=' ' read -r verdict id members newest other << END
$choice
END
  if [ "$verdict" = owners ]; then refuse volume-backup-owners; exit 1; fi
  if [ "$verdict" = doubt ]; then refuse volume-backup-in-doubt; exit 1; fi
}

# choose_backup ORDINAL leaves `id` empty for a member that has been added since the backups.
choose_backup() {
  list_backups
  choose 0
  ordinal=0
  if [ -z "$id" ]; then refuse volume-backup-not-found; exit 1; fi
  if [ "$members" = all ] || { [ "$members" = 1 ] && [ -n "${SAME_DATA:-}" ]; }; then return 0; fi
  if [ "$members" -gt "${REPLICAS:-$members}" ]; then refuse volume-backup-members; exit 1; fi
  if [ "$1" = 0 ]; then return 0; fi
  count=$members ordinal=$1
  choose "$ordinal"
  if [ -z "$id" ] && [ "$ordinal" -lt "$count" ]; then refuse volume-backup-not-found; exit 1; fi
}
