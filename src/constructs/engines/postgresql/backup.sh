#!/bin/sh
# Writes all databases and roles to a new file, and deletes the oldest backups. It needs a shell, gzip and the programs
# of PostgreSQL.
#
# Variables: NAME (prefix of file names), KEEP (number of files to keep), FOLDER, ARCHIVE (empty without an archive of
# the log), REPLICATION_PASSWORD with an archive, and those of libpq.

set -eu
umask 077

# Strip the trailing newline that Secrets made from files often have.
PGPASSWORD=$(printf %s "$PGPASSWORD" | tr -d '\r')

#include ../shared/backup-files.sh
#include ../shared/await-server.sh

await_server pg_isready
begin_backup .sql.gz
# sh has no pipefail, so a file records the failure of pg_dumpall.
{ pg_dumpall -w || touch "$new.failed"; } | gzip > "$new"
if [ -e "$new.failed" ]; then
  echo "The backup broke off. Those that are there stay." >&2
  exit 1
fi
finish_backup

# With an archive, also take a base backup for point-in-time recovery.
if [ -z "$ARCHIVE" ]; then exit 0; fi
PGPASSWORD=$(printf %s "$REPLICATION_PASSWORD")
identifier=$(psql -X -A -t -w -d "host=$PGHOST user=replicator replication=true" -c IDENTIFY_SYSTEM | cut -d '|' -f 1)
folder="$ARCHIVE/$identifier"
mkdir -p "$folder"
find "$folder" -maxdepth 1 -name '.unfinished-*' -mmin +1440 -exec rm -r {} +
new="$folder/.unfinished-$(date -u +%Y%m%dT%H%M%SZ)"
pg_basebackup -d "host=$PGHOST user=replicator" -w -D "$new" --wal-method=stream --checkpoint=fast
copy="base-$(date -u +%Y%m%dT%H%M%SZ)"
mv "$new" "$folder/$copy"
echo "Copied the files to $copy."
ls -d "$folder"/base-* | sort -r | tail -n "+$((KEEP + 1))" | while read -r old; do
  rm -r "$old"
  echo "Deleted $(basename "$old")."
done
oldest=$(ls -d "$folder"/base-* | sort | head -n 1)
pg_archivecleanup "$folder" "$(sed -n 's/^START WAL LOCATION: .* (file \(.*\))$/\1/p' "$oldest/backup_label")"
