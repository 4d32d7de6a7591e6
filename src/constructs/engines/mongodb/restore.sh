#!/bin/bash
# Restores a file of backup.sh into an empty replica set. Another variable: FILE.
#
# It does not use `--drop`, so root keeps the password of the new replica set.
# https://github.com/mongodb/mongo-tools/blob/master/mongorestore/metadata.go

#include connection.sh
#include load.sh
#include ../shared/restore-steps.sh

cat > /tmp/script.js << 'END'
#include connect.js
#include restore.js
END

restore() { tool mongorestore --uri="$ADDRESS" --stopOnError --gzip --archive="$FOLDER/$FILE" "$@"; }
restore_state() { STEP=state run_script; }
begin_attempt() {
  STEP=begin run_script
  if [ "$state" = unfinished ]; then STEP=deleteData run_script; fi
}
load_backup() {
  restore --nsInclude=admin.system.users --nsFrom=admin.system.users --nsTo=restored.waitingUsers
  STEP=lock run_script
  load_archive
}
finish_attempt() { STEP=finish run_script; }
open_logins() { STEP=open run_script; }

echo "Waiting for the primary of $NAME."
until restore_state > /dev/null; do sleep 5; done
exit_if_restored
restore_backup
