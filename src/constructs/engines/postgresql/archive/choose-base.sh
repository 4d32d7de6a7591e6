# choose_base TIME reads the paths HISTORY/base-TIME[/FILE] of an archive. It prints the last base backup that ended
# before the time, which is `latest` or such as 2026-01-02T03:04:05Z, or refuses. A file `owner-NAMESPACE` names the
# owner of a base backup.
#
# Variables: FROM_NAME (the database that wrote the archive, if it is not NAME), and those of select-owner.sh.
# Also uses the variable NAME, and the function refuse.

#include ../../../toolkit/dumps/select-owner.sh

# Prints OWNER HISTORY/base-TIME for each whole base backup. One without an owner has the first of its history.
describe_bases() {
  LC_ALL=C sort | awk -F / '
    $3 ~ /^(backup_)?label$/ { history[$1 "/" $2] = $1 }
    sub(/^owner-/, "", $3) { owner[$1 "/" $2] = $3; if (!($1 in first)) first[$1] = $3 }
    END {
      for (base in history) {
        name = "(unknown)"
        if (history[base] in first) name = first[history[base]]
        if (base in owner) name = owner[base]
        print name, base
      }
    }' | LC_ALL=C sort -r -t / -k 2
}

# has_two_writers OWNER HISTORY reads those lines. A copy of a volume in another namespace writes its WAL into the same
# history. Two histories of one owner that both return are of two clusters; one alone returns after a rollback.
has_two_writers() {
  awk -F '[ /]' -v owner="$1" -v history="$2" '
    $2 "" == history "" && $1 != owner { has_later_owner = 1 }
    $2 "" == history "" && $1 == owner && has_later_owner { is_shared = 1 }
    $1 == owner && $2 "" != last { last = $2 ""; if (++turns[last] == 2) returning++ }
    END { exit !(is_shared || returning > 1 && turns[history] > 1) }'
}

choose_base() {
  limit=base-$(echo "$1" | sed 's/[-:]//g; s/\.[0-9]*//; s/latest/9/')
  source_name=${FROM_NAME:-$NAME}${FROM_NAMESPACE:+ in $FROM_NAMESPACE}
  described=$(describe_bases)
  selected=$(echo "$described" | select_owner) || return
  chosen=$(echo "$selected" | awk -F '[ /]' -v owner="${selected%% *}" -v limit="$limit" \
    '($1 == owner || $1 == "(unknown)") && $3 <= limit && !found++')
  if [ -z "$chosen" ]; then
    wanted=$1
    refuse archive-no-base-backup
    return 1
  fi
  owner=${chosen% *} base=${chosen#* }
  if echo "$described" | has_two_writers "$owner" "${base%/*}"; then refuse archive-writers-alternate; return 1; fi
  if [ "$1" = latest ] && echo "$selected" | grep -qv " ${base%/*}/"; then refuse archive-histories-differ; return 1; fi
  echo "The base backup is $base, of the namespace $owner." >&2
  echo "$base"
}
