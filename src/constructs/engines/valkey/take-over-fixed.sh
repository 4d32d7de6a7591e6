#!/bin/sh
# take-over.sh [without POD...] lets a closed primary copy the most recent replica, and start with that. An
# administrator has to run it, because writes that no replica received are lost.

. "$(dirname "$0")/library.sh"
is_cache=
#include history.sh
#include fixed-replicas.sh
#include ../../toolkit/bootstrap/choose-donor.sh
choose_donor "$@"

# Offsets are more exact than the history, among replicas that have not restarted.
replication() { send_command "$1.$SERVICE" 6379 info replication | sed -n "s/^$2://p" | grep .; }
for each in $ahead; do
  if [ "$(replication "$each" master_replid)" != "$(replication "$donor" master_replid)" ]; then continue; fi
  offset=$(replication "$each" master_repl_offset)
  if [ "$offset" -gt "$(replication "$donor" master_repl_offset)" ]; then donor=$each; fi
done

echo "Copying $donor, which has the most data."
ask_donor() { send_command "$donor.$SERVICE" 6379 "$@"; }
setting() { ask_donor config get "$1" | sed -n 2p | grep .; }
ask_history "$donor" "$donor.$SERVICE"
taken=$DATA/.taken
rm -rf "$taken"
mkdir "$taken"
# The server loads an append-only file that consists of a snapshot.
if [ "$(setting appendonly)" = yes ]; then file=$(setting appendfilename); else file=$(setting dbfilename); fi

# A replica without a primary sends no copy. So it becomes a primary for that time, which refuses writes.
trap 'ask_donor replicaof 127.0.0.1 1 > /dev/null' EXIT
[ "$(ask_donor config set min-replicas-to-write 1000)" = OK ]
[ "$(ask_donor replicaof no one)" = OK ]
"$cli" -h "$donor.$SERVICE" ${CERTIFICATES:+--tls --cacert "$CERTIFICATES/ca.crt"} --rdb "$taken/$file"

# Any other replica may have a last write that the donor lacks, so the gap has all earlier times.
echo "$their_id $((their_time + 1)) 0-$((their_time + 2))" > "$taken/history"
echo "$me" > "$taken/primary"
sync -f "$taken"
if [ ! -e "$closed" ]; then echo "$POD_NAME accepts connections by now, and keeps its data." >&2; exit 1; fi
mv "$taken" "$DATA/.copy"
echo "$POD_NAME starts with it now, as the primary."
