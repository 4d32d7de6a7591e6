#!/bin/bash
# Writes all databases and users to a new file, as they are at the end of the dump, and deletes the oldest backups.
# Another variable: KEEP.
#
# It reads from one server: the most recent secondary, or the primary if there is no secondary.

#include connection.sh

cat > /tmp/script.js << 'END'
#include connect.js
#include backup.js
END

#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh

answer=$(run_script)
read -r server history began state <<< "$answer"
require_restored "$state"
if [ "$server" = - ]; then
  echo "$NAME has no databases yet."
  exit 0
fi
ADDRESS="mongodb://$server/?directConnection=true&$options"
begin_backup .archive.gz
tool mongodump --uri="$ADDRESS" --oplog --gzip --archive="$new"
finish_backup
