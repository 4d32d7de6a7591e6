# Tells the backups of one database from those of another with the same name, such as a server that lost its volume.
#
# Each backup FILE has a record, .FILE.history, with one line: SIZE ORIGIN MARK... A mark is a word that only this
# database has, such as its system identifier. Two backups are of one history if they share a mark. ORIGIN is `restored`
# if the database began with a restore, and otherwise `new`. Releases before 1.3.0 wrote no records.
#
# From 1.4.0 on, a file .FILE.owner-NAMESPACE names the owner. It is no field of the record, where 1.3.0 would take it
# for a mark, and where one owner would overwrite the other if both begin a backup in the same second.
#
# Variables: NAME.

#include refuse.sh
#include time-pattern.sh

# Keeps those lines FILE SIZE that are backups of this database, with the newest first.
filter_backups() {
  sed -nE "/^$NAME-$time_pattern\.(sql\.gz|archive\.gz|tar\.gz|tar|rdb|db|json) /p" | LC_ALL=C sort -r
}

# list_backups FOLDER. It opens no file, because one of another user may be unreadable.
list_backups() {
  (cd "$1" && ls -lnd -- "$NAME"-$time_pattern.* 2> /dev/null || true) |
    while read -r _ _ _ _ bytes rest; do echo "${rest##* } $bytes"; done | filter_backups
}

# list_owners FOLDER [FILE] prints the namespaces that own any backup, or this one.
list_owners() {
  for each in "$1"/.${2:-$NAME-$time_pattern.*}.owner-*; do
    if [ -e "$each" ]; then echo "${each##*.owner-}"; fi
  done | sort -u
}

# share_mark MARKS MARKS
share_mark() {
  for mark in $1; do
    case " $2 " in *" $mark "*) return 0 ;; esac
  done
  return 1
}
