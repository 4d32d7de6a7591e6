#!/bin/sh
# Imports a file of backup.sh into a cluster without queues, exchanges and users of its own. It may run again. The
# import replaces the password of `admin`, so a temporary user does it, and then puts back the users that the cluster
# had. That user exists only while a restore is unfinished.
#
# Other variables: FILE, SERVERS (the number to wait for).

#include api.sh

#include ../../toolkit/dumps/require-backup.sh
require_backup
#include ../../toolkit/logins/declared.sh
# A new cluster has `admin` and the declared logins.
users=$((1 + $(declared login | wc -l)))
count() { printf %s "$2" | grep -o "$1" | wc -l; }
admin=$login
secret=$(printf %s "$FILE $PASSWORD" | sha256sum | cut -d ' ' -f 1)
restorer="unfinished-restore:$secret"

echo "Waiting for $URL."
until login=$restorer; api whoami > /dev/null 2>&1; do
  login=$admin
  # Queues get their copies on the servers that run. The servers create the users of applications after their start.
  if [ "$(count '"running":true' "$(api nodes)")" -lt "$SERVERS" ] || [ "$(count '"password_hash":' "$(api users)")" -lt "$users" ]; then
    sleep 5
    continue
  fi
  restored=$(parameter restored)
  if is_wanted "$restored"; then
    echo "$restored is restored already."
    exit 0
  fi
  definitions=$(api definitions)
  # Each queue and exchange has the field auto_delete. Names that begin with "amq." are the server's own.
  if [ "$(count '"auto_delete":' "$definitions")" -gt "$(count '"name":"amq\.' "$definitions")" ] || [ "$(count '"password_hash":' "$definitions")" -gt "$users" ]; then
    refuse restore-target-has-data
    exit 1
  fi
  existing=$(api users)
  # The server keeps them, because the next attempt may have another volume.
  printf '{"value":"%s"}' "$(printf '{"users":%s}' "$existing" | base64 | tr -d '\n')" > /tmp/users
  api global-parameters/users-before-restore --request PUT --data-binary @/tmp/users
  printf '{"password":"%s","tags":"administrator"}' "$secret" > /tmp/user
  api users/unfinished-restore --request PUT --data-binary @/tmp/user
done

echo "Restoring $FILE."
parameter users-before-restore | base64 -d > /tmp/users
# Releases up to 1.3.0 kept them in the claim.
if [ ! -s /tmp/users ]; then cp "$FOLDER/.users-of-$NAME.json" /tmp/users; fi
api definitions --data-binary "@$FOLDER/$FILE"
api definitions --data-binary @/tmp/users
api global-parameters/restored --request PUT --data-binary "{\"value\":\"$FILE\"}"
api users/unfinished-restore --request DELETE
login=$admin
api global-parameters/users-before-restore --request DELETE || true
rm -f "$FOLDER/.users-of-$NAME.json"
echo "Restored $FILE."
