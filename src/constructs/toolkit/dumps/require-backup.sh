# require_backup exits unless FILE exists in FOLDER. An empty FILE becomes the newest backup.

#include newest-backup.sh
named_file=${FILE:-}

require_backup() {
  FILE=$named_file
  if [ -z "$FILE" ]; then
    listing=$(list_backups "$FOLDER")
    FILE=$(newest_backup "$FOLDER" << END
$listing
END
    )
  fi
  export FILE
  if [ -n "$FILE" ] && [ -s "$FOLDER/$FILE" ]; then return 0; fi
  ls "$FOLDER" >&2
  wanted=$(describe_wanted) place='the claim'
  refuse backup-missing
  exit 1
}

# is_wanted FILE succeeds if a database that has this backup needs no other. Later backups of it are no reason.
is_wanted() { [ -n "$1" ] && [ "$1" = "${named_file:-${1%, not all}}" ]; }
