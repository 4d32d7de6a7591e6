# Tells the backups of one database from those of another with the same name, such as a server that lost its volume.
#
# Each backup FILE has a record, .FILE.history, with one line: SIZE ORIGIN MARK... A mark is a word that only this
# database has, such as its system identifier. Two backups are of one history if they share a mark. ORIGIN is `restored`
# if the database began with a restore, and otherwise `new`. Releases before 1.3.0 wrote no records.
#
# From 1.4.0 on, a file .FILE.owner-NAMESPACE names the owner. It is no field of the record, where 1.3.0 would take it
# for a mark, and where one owner would overwrite the other if both begin a backup in the same second.
#
# Variables: NAME, or FROM_NAME if a restore takes the backups of another database.

#include ../../scripts/library/refuse.sh
#include time-pattern.sh
backup_name=${FROM_NAME:-$NAME}

# Keeps those lines FILE SIZE that are backups of this database, with the newest first.
filter_backups() {
  sed -nE "/^$backup_name-$time_pattern\.(sql\.gz|archive\.gz|tar\.gz|tar|rdb|db|json) /p" | LC_ALL=C sort -r
}

# list_backups FOLDER. It opens no file, because one of another user may be unreadable.
list_backups() {
  (cd "$1" && ls -lnd -- "$backup_name"-$time_pattern.* 2> /dev/null || true) |
    while read -r _ _ _ _ bytes rest; do echo "${rest##* } $bytes"; done | filter_backups
}

# list_owners FOLDER [FILE] prints the namespaces that own any backup, or this one.
list_owners() {
  for each in "$1"/.${2:-$backup_name-$time_pattern.*}.owner-*; do
    if [ -e "$each" ]; then echo "${each##*.owner-}"; fi
  done | sort -u
}

# digits_of TIME prints it as YYYYMMDDHHMMSS. It also takes the name of a backup from its last hyphen on.
digits_of() { echo "$1" | tr -cd 0-9 | cut -c 1-14; }

# share_mark MARKS MARKS
share_mark() {
  for mark in $1; do
    case " $2 " in *" $mark "*) return 0 ;; esac
  done
  return 1
}
