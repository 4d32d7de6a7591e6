# What the preparation of a data folder needs. Needs library.sh.
#
# Variables: VOLUME (mount path of the claim), REPLICATION_PASSWORD.
# Also uses the variables here and memory.

#include create-cluster.sh
trap stop TERM INT

sh "$here/passfile.sh"

# The entry point of the image does not run, so refuse files that rely on it.
if [ -n "$(ls -A /docker-entrypoint-initdb.d 2> /dev/null)" ] && [ ! -s "$PGDATA/PG_VERSION" ]; then
  echo "There are files in /docker-entrypoint-initdb.d, which nobody would run. Declare roles and databases with addDatabase, and make tables as their owner." >&2
  exit 1
fi

# apply_secrets FIRST COMMAND... runs FIRST, and applies roles and databases, on a temporary server. Its WAL is archived
# later: it may be from an older snapshot.
apply_secrets() {
  first=$1
  shift
  "$@" -c archive_command= -c listen_addresses= -c unix_socket_directories="$memory" & child=$!
  until is_accepting -h "$memory"; do kill -0 "$child"; sleep 0.1; done
  "$first"
  ACCOUNTS_SOCKET=$memory sh "$here/accounts.sh" once
  # SIGTERM is a smart shutdown: it waits for open sessions.
  kill -TERM "$child"
  wait "$child"
  child=
}

# Build in $PGDATA.new and rename at the end, so that an interrupted start leaves no partial database.
new="$PGDATA.new"
begin_folder() { rm -rf "$new"; mkdir -p "$(dirname "$PGDATA")"; }
finish_folder() { sync -f "$new"; mv "$new" "$PGDATA"; }

# create_database COMMAND... fills `new`. The command is that of a server.
create_database() {
  echo "Making a new database."
  run_interruptible create_cluster "$new" --auth-host=reject --auth-local=peer --data-checksums
  (export PGDATA="$new"; apply_secrets true "$@")
}
