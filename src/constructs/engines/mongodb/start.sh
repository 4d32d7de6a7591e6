#!/bin/bash
# Starts a server. In the background, it runs join.js until nothing is left to do, then exporter.js, and then
# accounts.js for each change. As the primary, it removes the members that a lower `replicas` has stopped.
#
# Variables: HOST (the DNS name of this server), POD_NAME, POD_IP, KEY, CERTIFICATES (empty without encryption),
# TLS_OPTIONAL with an issued certificate, EXPORTER_PASSWORD with metrics.
# Arguments: those of mongod. Values: replicas_file, data_folder, empty_port.

set -eu
umask 077
#include ../../scripts/library/refuse.sh
#include ../../toolkit/server/watch-volume.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../toolkit/bootstrap/empty-voter.sh
#include ../../toolkit/tls/watch-certificates.sh
#include ../../toolkit/tls/write-keystore.sh
#include ../../toolkit/logins/accounts.sh
#include ../../toolkit/server/supervise.sh
#include ../../scripts/library/is-open.sh
#include hello.sh
#include tls-options.sh
#include allocator.sh
#include resync.sh
here=$(dirname "$0")
REPLICAS=$(cat "$replicas_file")
export REPLICAS
export LOCAL="mongodb://127.0.0.1/admin?directConnection=true&tlsAllowInvalidHostnames=true$OPTIONS"
# The limit is for a peer that accepts a connection and then never answers.
shell() { timeout 120 mongosh --quiet "$@"; }

# mongod refuses a key file that others can read, and needs the TLS key and certificate in one file.
printf '%s\n' "$KEY" > /tmp/key
if [ -n "$CERTIFICATES" ]; then
  reload_certificates() { write_keystore /tmp/server.pem && shell --nodb "$here/certificates.js"; }
  watch_certificates reload_certificates
  write_keystore /tmp/server.pem
fi

# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 143' TERM

# A server whose name does not resolve to its address becomes REMOVED. If all do, the replica set never recovers.
until timeout 5 getent ahosts "$HOST" | grep -qwF "$POD_IP"; do
  echo "Waiting until $HOST leads to $POD_IP."
  sleep 1
done

delete_stale_data

# The official image keeps its data at the root of the volume, and Bitnami's image in data/db. mongod does not create its
# directory, so a wrong storage.dbPath stops it anyway.
db_path=$data_folder
for option; do
  case $option in
    --config=*) db_path=$(sed -n 's/^storage\.dbPath: *//p' "${option#*=}" | tr -d "\"'") ;;
    --dbpath=*) db_path=${option#*=}; break ;;
  esac
done
if [ -d "$db_path" ] && [ ! -e "$db_path/WiredTiger" ]; then refuse_other_data "$db_path" WiredTiger; fi

# storage.dbPath can name a folder within the volume.
has_data() { [ -n "$(find "$data_folder" -name WiredTiger -print -quit 2> /dev/null)" ]; }
if [ "$REPLICAS" -le 1 ] && ! has_data; then may_found || exit 1; fi

# A member votes as soon as it has the configuration of the set, before it has copied any data.
if [ "$REPLICAS" -gt 1 ] && ! has_data; then
  # DNS may still lead to an address that the primary of another database has by now.
  is_own_primary='const peer = db.hello();
    quit(peer.isWritablePrimary && peer.setName === process.env.DATABASE ? 0 : 1)'
  have_leader() {
    for host; do
      is_open "$host" 27017 || continue
      if shell "mongodb://$host/?directConnection=true&serverSelectionTimeoutMS=5000$OPTIONS" \
        --eval "$is_own_primary" 2> /dev/null; then return 0; fi
    done
    return 1
  }
  others=$(seq -f "$DATABASE-%g.$DOMAIN" 0 $((REPLICAS - 1)) | grep -vxF "$HOST")
  announce_empty() {
    mongosh --quiet --nodb --eval 'const line = "empty " + process.env.POD_NAME + "\n";
    require("net").createServer(peer => peer.on("error", () => {}).end(line))
    .listen('"$empty_port"');
    while (!require("fs").existsSync("/tmp/is-member")) sleep(500); quit()'
  }
  await_other_voters /tmp/vote
fi

# Each new primary applies the accounts: the one before may have missed a change.
role() { hello 2> /dev/null | grep -ao 'isWritablePrimary .'; }
apply() { answer=$(role) && { [ "$answer" != 'isWritablePrimary 1' ] || shell --nodb "$here/accounts.js"; }; }

# A pod that stops cannot tell a scale-down from a restart, so the primary removes it afterwards. With `replicas: 0`,
# the primary itself is beyond the number, and all members stay.
remove_former_members() {
  replicas=$(cat "$replicas_file") former=
  words=$(hello 2> /dev/null | grep -aoE "isWritablePrimary 1|$DATABASE-[0-9]+\.$DOMAIN")
  if [ "${POD_NAME##*-}" -ge "$replicas" ] || ! grep -q isWritablePrimary <<< "$words"; then return; fi
  for host in $(grep -F . <<< "$words"); do
    pod=${host%%.*}
    if [ "${pod##*-}" -ge "$replicas" ] && ! is_open "$host" 27017; then former="$former $host"; fi
  done
  [ -z "$former" ] || FORMER=$former shell --nodb "$here/remove-members.js"
}
while sleep 10; do remove_former_members || true; done &
{
  until (: < /dev/tcp/127.0.0.1/27017) 2> /dev/null; do sleep 1; done
  until shell "$LOCAL" "$here/join.js"; do sleep 5; done
  touch /tmp/is-member
  [ -z "${EXPORTER_PASSWORD:-}" ] || until shell --nodb "$here/exporter.js"; do sleep 5; done
  watch_accounts role apply
} &
if [ -n "${TLS_OPTIONAL:-}" ] && all_offer_tls; then
  set -- "$@" --tlsMode=preferTLS
elif [ -n "${TLS_OPTIONAL:-}" ]; then
  until all_offer_tls && [ -e /tmp/is-member ] && shell --nodb "$here/prefer-tls.js"; do sleep 10; done &
fi
watch_staleness &
watch_volume "$data_folder" mongod
trap delete_stale_data EXIT
case $POD_IP in *:*) set -- "$@" --ipv6 ;; esac
# On SIGTERM, a primary hands over by itself.
supervise mongod "$@"
