# newest_backup FOLDER reads the lines of `filter_backups`, and prints the newest file, if there is any. FOLDER has the
# records. It fails if that file may be of another database, or of a server that started empty.
#
# Variables: ANY_HISTORY (for a verification, to which the earlier files do not matter), UNTIL (a time after which
# backups do not count), and those of select-owner.sh.
# Also uses the variables FILE and POD_NAMESPACE.

#include backup-history.sh
#include select-owner.sh

# Prints OWNER FILE SIZE ORIGIN MARK... for each file. One without an owner has that of the backup which continues it.
describe_backups() {
  namespaces=$(list_owners "$1")
  later_owner='(unknown)' later_origin=new later_marks=''
  while read -r file size; do
    if [ -z "$file" ]; then continue; fi
    if [ -n "${UNTIL:-}" ] && [ "$(digits_of "${file##*-}")" -gt "$(digits_of "$UNTIL")" ]; then continue; fi
    origin='' marks='' owner=''
    if [ -s "$1/.$file.history" ]; then read -r _ origin marks < "$1/.$file.history" || [ -n "$origin" ] || return; fi
    for each in $namespaces; do
      if [ -e "$1/.$file.owner-$each" ]; then owner=${owner:+$owner+}$each; fi
    done
    if [ -z "$owner" ] && [ "${origin:-new}" = "$later_origin" ]; then
      if [ -z "$marks" ] || share_mark "$marks" "$later_marks"; then owner=$later_owner; fi
    fi
    later_owner=${owner:-(unknown)} later_origin=${origin:-new} later_marks=$marks
    echo "$later_owner $file $size $later_origin $marks"
  done
}

# Refuses unless the first backup continues the earlier ones, back to the oldest or to a restore.
require_one_history() {
  read -r _ newest newest_size later_origin later_marks
  while [ "$later_origin" != restored ] && read -r _ earlier size origin marks; do
    if ! continues_earlier; then refuse backup-histories-differ; return 1; fi
    if [ -n "$marks" ]; then later_origin=$origin later_marks=$marks; fi
  done
}

continues_earlier() {
  if [ -n "$marks" ] && [ -n "$later_marks" ]; then share_mark "$marks" "$later_marks"; return; fi
  # Without marks, only the size can show that data are gone.
  [ "$size" -le $((newest_size * 11 / 10)) ]
}

# Refuses if another history has a backup between two of the newest history. Owners do not show that for equal
# namespaces in two clusters, or for backups of earlier releases.
require_one_writer() {
  read -r _ newest _ newest_origin newest_marks
  other=''
  while read -r _ file _ origin marks; do
    if [ -z "$marks" ]; then continue; fi
    if [ "$origin" != "$newest_origin" ] || ! share_mark "$marks" "$newest_marks"; then
      other=${other:-$file}
    elif [ -n "$other" ]; then
      refuse backup-writers-alternate
      return 1
    fi
  done
}

# Prints what a restore has looked for, for a refusal.
describe_wanted() { echo "${FILE:-of $backup_name}${FROM_NAMESPACE:+ from $FROM_NAMESPACE}${UNTIL:+ up to $UNTIL}"; }

newest_backup() {
  described=$(describe_backups "$1") || return
  if [ -n "${ANY_HISTORY:-}" ]; then
    own=$(echo "$described" | keep_owner "${POD_NAMESPACE:-}")
    echo "${own:-$described}" | sed -n 1p | cut -d ' ' -f 2
    return
  fi
  selected=$(echo "$described" | select_owner) || return
  if [ -z "$selected" ]; then return 0; fi
  # A pipe would fail under pipefail, because this function does not read to the end.
  require_one_history << END || return
$selected
END
  echo "$selected" | require_one_writer || return
  echo "The newest backup is $newest, of the namespace ${selected%% *}." >&2
  echo "$newest"
}
