#!/bin/bash
# Restores a file of backup.sh into an empty replica set. Another variable: FILE.
#
# It does not use `--drop`, so root keeps the password of the new replica set.
# https://github.com/mongodb/mongo-tools/blob/master/mongorestore/metadata.go

#include connection.sh
#include load.sh
#include ../../toolkit/dumps/restore-steps.sh

cat > /tmp/script.js << 'END'
#include connect.js
#include restore.js
END

restore() { tool mongorestore --uri="$ADDRESS" --stopOnError --gzip --archive="$FOLDER/$FILE" "$@"; }
load_backup() {
  restore --nsInclude=admin.system.users --nsFrom=admin.system.users --nsTo=restored.waitingUsers
  STEP=beforeLoad run_script
  load_archive
  STEP=afterLoad run_script
}
open_logins() { STEP=open run_script; }

#include attempt.sh
exit_if_restored
restore_backup
