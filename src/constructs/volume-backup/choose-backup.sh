# Chooses the backup that a pod restores. Needs snapshots.sh.
#
# Variables: NAMESPACE, REPLICAS, and if the user has named them, MEMBER_DATA (same or own), FROM_NAMESPACE and UNTIL.
# Also uses the functions query, list_backups and refuse.

# choose ORDINAL NAMESPACE sets `id`, `members`, `newest`, `owner` and `rank`, which are empty without a backup. A later
# backup has a higher rank. It exits if the choice is in doubt.
choose() {
  choice=$(query 'to_entries | map(.value + {rank: .key}) | whole
    | map(select(.ordinal == $ordinal and ($until == "" or .time[0:19] <= $until[0:19])))
    | (map(.namespace) | unique) as $owners
    | (if $from != "" then $from elif ($owners | length) == 1 then $owners[0] elif last.namespace == $own then $own else null end) as $owner
    | if $owner == null and length > 0 then "owners - - - " + ($owners | join(","))
      else map(select(.namespace == $owner)) | select(length > 0) | last_history as $own | last as $newest
        | (map(.history) | index([$newest.history])) as $first
        | (if $newest.history | startswith("restored-") then .[$first:] else . end | map(select(.history != $newest.history))
          + ($own | before_shrinking) | max_by(.time)) as $other
        | [if $other and $until == "" then "doubt" else "found" end, $newest.id, $newest.members, $newest.time, $other.time // "-"]
        | . + [$owner, $newest.rank] | join(" ")
      end' --arg ordinal "$1" --arg own "$NAMESPACE" --arg from "$2" --arg until "${UNTIL:-}")
  IFS=' ' read -r verdict id members newest other owner rank << END
$choice
END
  if [ "$verdict" = owners ]; then refuse volume-backup-owners; exit 1; fi
  if [ "$verdict" = doubt ]; then refuse volume-backup-in-doubt; exit 1; fi
}

# choose_backup ORDINAL leaves `id` empty for a member that has been added since the backups.
choose_backup() {
  list_backups
  choose 0 "${FROM_NAMESPACE:-}"
  ordinal=0
  if [ -z "$id" ]; then refuse volume-backup-not-found; exit 1; fi
  case $members,${MEMBER_DATA:-} in all,own) members=1 ;; all,* | 1,same) return 0 ;; esac
  if [ "$members" -gt "${REPLICAS:-$members}" ]; then refuse volume-backup-members; exit 1; fi
  if [ "$1" = 0 ]; then return 0; fi
  count=$members ordinal=$1 rank_of_first=$rank
  choose "$ordinal" "$owner"
  # This backup is from before a scale-down.
  if [ "$ordinal" -ge "$count" ] && [ "${rank:-0}" -lt "$rank_of_first" ]; then id=''; fi
  if [ -z "$id" ] && [ "$ordinal" -lt "$count" ]; then refuse volume-backup-not-found; exit 1; fi
}
