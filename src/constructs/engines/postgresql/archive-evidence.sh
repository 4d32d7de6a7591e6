# Fails if a new database would hide an earlier one, whose base backups are in the archive. Needs refuse.sh.
may_ignore_archive() {
  if [ -z "${ARCHIVE:-}" ] || ! ls -d "$ARCHIVE"/*/base-* > /dev/null 2>&1; then return 0; fi
  if [ -e "${replicas_file%/*}/may-start-empty" ] || grep -qsx true /etc/founding/start-empty; then return 0; fi
  source_name=${ARCHIVE##*/}
  refuse archive-has-data
  return 1
}
