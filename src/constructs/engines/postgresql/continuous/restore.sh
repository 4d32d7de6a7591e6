#!/bin/sh
# Runs in the first pod, before it would create an empty database. It refuses to hide the backups of this database, and
# fills PGDATA if there is the file initial-data.ini. That happens in another folder, so no client sees a part.
#
# Variables: VOLUME, REPLAY_OPTIONS (one on each line), and those of `accounts.sh once`. Values: libc_file, restore_mark,
# and those of repository.sh.

. "$(dirname "$0")/library.sh"
#include repository.sh
#include histories.sh
#include choose-history.sh
#include recover.sh
#include c-library.sh
#include ../dumps/tables.sh
#include ../../../toolkit/dumps/new-mark.sh
export TMPDIR="$memory"
SCRATCH=$PGDATA.restoring
NAME=${PRIMARY%-0}

# A history that begins with an earlier state has a checksum of that choice at the end of its name.
origin_suffix() {
  choice=$(setting time)$(setting history)
  if [ -n "$choice" ]; then echo "_$(echo "$choice" | sha256sum | cut -c 1-6)"; fi
}

# Whether initialData restores from this database's own backups, and not to a state that it has left before.
continues_own_backups() (
  [ -e "$configuration/initial-data.ini" ] || exit
  use_bucket initial-data
  [ "$(setting place)" = "$1" ] || exit
  origin=$(origin_suffix)
  [ -z "$origin" ] || ! echo "$histories" | with_backups | grep -q "$origin\$"
)

protect_own_backups() (
  use_bucket backups
  if [ "$(setting may-start-empty)" = true ] || grep -qsx true /etc/founding/start-empty; then exit 0; fi
  read_histories > "$memory/histories"
  place=$(setting place)
  if [ -z "$(echo "$histories" | with_backups)" ] || continues_own_backups "$place"; then exit 0; fi
  cat "$memory/histories"
  refuse continuous-backups-exist
  exit 1
)

# Sets `history`.
find_history() {
  read_histories
  named=$(setting history)
  if [ -n "$named" ]; then histories=$(echo "$histories" | awk -v name="$named" '$3 == name'); fi
  namespace=$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace)
  history=$(echo "$histories" | choose_history "$POINT_IN_TIME" "$namespace")
  if [ -z "$history" ]; then refuse_missing_backup; fi
  if [ "$history" != several ]; then return 0; fi
  names=$(echo "$histories" | with_backups | cut -d ' ' -f 3 | paste -s -d ' ' -)
  refuse continuous-histories-differ
  exit 1
}

# require_same OF_BACKUP OF_IMAGE
require_same() {
  if [ "$1" = "$2" ]; then return 0; fi
  needed=$1 present=$2
  refuse continuous-other-image
  exit 1
}

# A subscription of a copy would consume the slot of its source.
disable_subscriptions() {
  query << 'SQL'
SET default_transaction_read_only = off;
SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname), format('SELECT %L', 'Disabled the subscription ' || subname || '.')
FROM pg_subscription JOIN pg_database ON subdbid = pg_database.oid WHERE datname = current_database() AND subenabled \gexec
SQL
}

# Patroni includes the source's postgresql.base.conf, which is that of initdb. scratch.sh has emptied the other files.
finish_restore() {
  kill -INT "$scratch_pid"
  wait "$scratch_pid"
  cd "$SCRATCH/data" || exit
  rm -f patroni.dynamic.json ./*.conf.backup cdk8s-stateful-*
  echo 'local all postgres peer' > pg_hba.conf
  echo "$(new_mark) $(origin_suffix)" > "$restore_mark"
  sync -f .
  mv "$SCRATCH/data" "$PGDATA"
  rm -rf "$SCRATCH"
  echo "Restored $NAME from the history $history."
}

if [ -e "$configuration/backups.ini" ]; then protect_own_backups; fi
if [ ! -e "$configuration/initial-data.ini" ]; then rm -rf "$SCRATCH"; exit 0; fi
#include ../server/refuse-other-data.sh

use_bucket initial-data
POINT_IN_TIME=$(setting time)
POINT_IN_TIME=${POINT_IN_TIME:-latest}
find_history
require_same "PostgreSQL $(release_of_history "$history")" "PostgreSQL $(release_of_programs)"
restore_files
require_same "$(cat "$SCRATCH/data/$libc_file")" "$(c_library)"

# The replay keeps up to max_wal_size on the volume.
set --
while IFS= read -r option; do if [ -n "$option" ]; then set -- "$@" "$option"; fi; done << END
$(sed -n 's/^max_wal_size = /--max_wal_size=/p' "$configuration/sizes.conf")
${REPLAY_OPTIONS:-}
END
replay_history "$@"
for_databases disable_subscriptions
ACCOUNTS_SOCKET=$PGHOST sh "$here/accounts.sh" once
finish_restore
