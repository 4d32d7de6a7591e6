# A new database must not hide an earlier one, whose base backups are in the archive. Needs refuse.sh.
# Also uses the variable replicas_file.

has_archived_database() {
  if [ -z "${ARCHIVE:-}" ] || ! ls -d "$ARCHIVE"/*/base-* > /dev/null 2>&1; then return 1; fi
  source_name=${ARCHIVE##*/}
}

may_ignore_archive() {
  if ! has_archived_database; then return 0; fi
  if [ -e "${replicas_file%/*}/may-start-empty" ] || grep -qsx true /etc/founding/start-empty; then return 0; fi
  refuse archive-has-data
  return 1
}

# For may-found.sh: the archive also has the writes since the last backup.
check_archive=offer_archive
offer_archive() {
  if ! has_archived_database; then return 0; fi
  refuse data-only-in-archive
  return 1
}
