# use_own_history points pgBackRest to the history that this database writes, and sets `history`.
#
# Invariant: all members compute the same name, and no other database does. The system identifier changes with initdb
# and pg_upgrade, the file of restore.sh with a restore, and the UID of the ServiceAccount with a copy of the volumes in
# another namespace or cluster. A stanza has one passphrase, so a new one begins a history too. So does a lost info
# file of pgBackRest: the primary then raises the number in `generation_file`, and the standbys copy that file.
#
# Values: restore_mark. Needs library.sh.
# Also uses the variables PGBACKREST_REPO1_CIPHER_PASS, PGDATA and socket.

#include repository.sh
#include ../../../scripts/library/save.sh
account=/var/run/secrets/kubernetes.io/serviceaccount
generation_file='history-generation'

# https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#schema-for-service-account-private-claims
account_uid() {
  cut -d . -f 2 "$account/token" | tr _- /+ | base64 -d 2> /dev/null |
    sed -n 's/.*"serviceaccount":{[^}]*"uid":"\([^"]*\)".*/\1/p'
}

use_own_history() {
  use_bucket backups
  identifier=$(system_identifier)
  [ -n "$identifier" ] || return
  restore_id='' origin=''
  if [ -e "$PGDATA/$restore_mark" ]; then read -r restore_id origin < "$PGDATA/$restore_mark"; fi
  generation=$(cat "$PGDATA/$generation_file" 2> /dev/null) || true
  checksum=$(echo "$identifier $restore_id $(account_uid) ${PGBACKREST_REPO1_CIPHER_PASS:-}${generation:+ $generation}" |
    sha256sum | cut -c 1-8)
  history=$(cat "$account/namespace")_$(release_in "$PGDATA")_$checksum$origin
  export PGBACKREST_STANZA="$history" PGBACKREST_PG1_PATH="$PGDATA"
  export PGBACKREST_PG1_USER=postgres PGBACKREST_PG1_SOCKET_PATH="$socket"
}

set_generation() { echo "$1" | save "$PGDATA/$generation_file"; }

# Prints the WAL files that wait for the archiver, the oldest first.
unarchived_wal() {
  find "$PGDATA/pg_wal/archive_status" -name '*.ready' | sed 's|.*/||; s/\.ready$//' | LC_ALL=C sort
}
