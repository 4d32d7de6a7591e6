#!/bin/bash
# Starts a server. Existing members start independently. New servers join one at a time, because two at once may both
# miss data. If all servers are new, the first one creates the database.
#
# Cassandra refuses to start with another cluster name or rack than it had, so both are kept on the volume. Without
# these files, a server has the name in the arguments and the rack of the image.
#
# Variables: POD_NAME, POD_IP, DATABASE (prefix of pod names), SERVICE, PASSWORD, COPIES, NEW_CLUSTER_NAME unless the
# user chose a name, CERTIFICATES with encryption, METRICS_AGENT with metrics, and those of read-zone.sh. Arguments: lines
# of cassandra.yaml. Values: replicas_file.

set -eu
umask 077
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../toolkit/server/supervise.sh
#include ../../toolkit/tls/watch-certificates.sh
#include ../../toolkit/tls/write-keystore.sh
trap 'exit 1' TERM
storage=/var/lib/cassandra
# The official image uses the same directories, which create_database would delete. Bitnami's image has them in `data`.
any_exists "$storage/member" "$storage/cluster-name" || refuse_other_data "$storage" system_schema
ordinal="${POD_NAME##*-}"
here=$(dirname "$0")
replicas=$(cat "$replicas_file")
racks=
#include ../../toolkit/server/read-zone.sh

# jvm-server.options of the distribution turns IPv6 off. Later options win.
case $POD_IP in *:*) export JVM_EXTRA_OPTS="-Djava.net.preferIPv4Stack=false ${JVM_EXTRA_OPTS:-}" ;; esac

# is_listening ORDINAL PORT
is_listening() { timeout 2 bash -c "exec 3<> /dev/tcp/$DATABASE-$1.$SERVICE/$2" 2> /dev/null; }

# Whether the previous ordinal accepts clients. For ordinal 0: whether any other server does.
is_next_to_join() {
  if [ "$ordinal" != 0 ]; then is_listening $((ordinal - 1)) 9042; return; fi
  for other in $(seq $((replicas - 1))); do if is_listening "$other" 9042; then return 0; fi; done
  return 1
}

# Whether that server waits without data. It serves a file with its name, because DNS may lead to another pod.
is_new() {
  timeout 2 bash -c 'exec 3<> "/dev/tcp/$0.$1/7009" && printf "GET /%s HTTP/1.0\r\n\r\n" "$0" >&3 && exec cat <&3' \
    "$DATABASE-$1" "$SERVICE" 2> /dev/null | grep -q '^HTTP/[0-9.]* 200'
}

# Whether all other servers are waiting without data. An unreachable server may have some.
are_all_new() {
  [ "$ordinal" = 0 ] || return 1
  for other in $(seq $((replicas - 1))); do is_new "$other" || return 1; done
}

# create_database deletes the remains of an interrupted start, which have only keyspaces of the system.
may_create_database() {
  if find "$storage/data" -name '*-Data.db' ! -path "$storage/data/system*" 2> /dev/null | grep -q .; then
    refuse cassandra-rows-without-member
    return 1
  fi
  may_found
}

# print_configuration SEEDS LINE... prints cassandra.yaml.
print_configuration() {
  echo "seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: '$1'}]}]"
  shift
  for line in "$@"; do
    case $line in
      cluster_name:*) if [ -n "$CLUSTER_NAME" ]; then line="cluster_name: '$CLUSTER_NAME'"; fi ;;
      # With more than one rack and fewer than this number, Cassandra finds no tokens: TokenAllocation.java
      'allocate_tokens_for_local_replication_factor: 3') if [ "$racks" = 2 ]; then line="${line% *} 2"; fi ;;
    esac
    printf '%s\n' "$line"
  done
}

# save_identity CLUSTER_NAME RACK
save_identity() {
  printf %s "$1" > "$storage/cluster-name"
  printf %s "$2" > "$storage/rack"
  sync "$storage/cluster-name" "$storage/rack" "$storage"
}

load_identity() {
  CLUSTER_NAME=$(cat "$storage/cluster-name" 2> /dev/null || true)
  RACK=$(cat "$storage/rack" 2> /dev/null || true)
  export CLUSTER_NAME RACK
}

# A server has a rack only if the others have. Alone in its rack, it would get a copy of every row.
join_cluster() {
  until cluster=$(python3 "$here/tasks.py" cluster); do sleep 5; done
  racks=${cluster%% *}
  if [ "$racks" = 0 ]; then
    save_identity "${cluster#* }" ''
  elif [ -n "${ZONE:-}" ]; then
    save_identity "${cluster#* }" "$ZONE"
  else
    refuse cassandra-without-rack
    exit 1
  fi
}

start_server() {
  if [ -n "$RACK" ]; then
    printf 'dc=dc1\nrack=%s\n' "$RACK" > /tmp/rack.properties
    set -- -D cassandra-rackdc.properties=file:///tmp/rack.properties "$@"
  fi
  exec cassandra -f -D cassandra.config=file:///tmp/cassandra.yaml -D "cassandra.storagedir=$storage" "$@"
}

# Creates the superuser. The server listens only on loopback until the default password is replaced.
create_database() {
  for part in data commitlog hints saved_caches; do rm -rf "${storage:?}/$part"; done
  save_identity "${NEW_CLUSTER_NAME:-}" "${ZONE:-}"
  load_identity
  # With more copies than servers there is no majority for the role.
  { print_configuration "$POD_IP" "$@" | grep -vE '^(rpc_address|broadcast_rpc_address|client_encryption_options|default_keyspace_rf):'
    echo 'rpc_address: 127.0.0.1'; } > /tmp/cassandra.yaml
  start_server -D cassandra.superuser_setup_delay_ms=0 &
  first=$!
  until cqlsh -u cassandra -p cassandra -e exit 127.0.0.1 2> /dev/null; do
    kill -0 "$first"
    sleep 1
  done
  quoted=$(printf %s "$PASSWORD" | sed "s/'/''/g")
  cqlsh -u cassandra -p cassandra --connect-timeout=60 --request-timeout=120 127.0.0.1 << END
ALTER ROLE cassandra WITH PASSWORD = '$quoted';
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': $COPIES};
END
  kill "$first"
  wait "$first" || true
  touch "$storage/member"
  sync -f "$storage"
}

# A full volume tears the last writes of the commit log, which is mapped into memory, and the server would never start
# again. So after that, and only then, it skips what it cannot read.
was_full=$storage/was-full
while [ "$(df -Pm "$storage" | awk 'NR == 2 { print $4 }')" -lt 64 ]; do
  refuse cassandra-volume-full
  touch "$was_full" || true
  sleep 10
done
if [ -e "$was_full" ]; then
  echo 'The volume was full, so this server skips damaged entries of its commit log. When all servers run, repair it: nodetool repair --full' >&2
  export JVM_EXTRA_OPTS="-Dcassandra.commitlog.ignorereplayerrors=true ${JVM_EXTRA_OPTS:-}"
  { until (: < "/dev/tcp/$POD_IP/9042") 2> /dev/null; do sleep 5; done; rm "$was_full"; } &
fi

reload_certificates() { write_keystore /tmp/server.pem && nodetool reloadssl; }
watch_certificates reload_certificates
if [ -n "${CERTIFICATES:-}" ]; then write_keystore /tmp/server.pem; fi

if [ ! -e "$storage/member" ]; then
  echo 'This server is new: it waits until the one before it takes clients, or, if it is the first, until all have started.'
  mkdir -p /tmp/new
  touch "/tmp/new/$POD_NAME"
  python3 -m http.server --bind "$POD_IP" --directory /tmp/new 7009 > /dev/null 2>&1 &
  waiting=$!
  until is_next_to_join; do
    if are_all_new && may_create_database; then
      clear_refusal
      echo 'All servers are new: this one bootstraps the cluster.'
      create_database "$@"
      break
    fi
    sleep 1
  done
  kill "$waiting"
  if [ ! -e "$storage/member" ]; then join_cluster; fi
fi
clear_refusal
load_identity
if [ -n "${ZONE:-}" ] && [ "$RACK" != "$ZONE" ]; then
  echo "This server is in the zone $ZONE, and stays in the rack ${RACK:-of the image}: racks cannot be changed. To place copies by zone, restore a backup to a new database." >&2
fi

seeds=
for seed in 0 1 2; do if [ "$seed" != "$ordinal" ]; then seeds="$seeds${seeds:+,}$DATABASE-$seed.$SERVICE"; fi; done
# A member is its own seed, so that it can start alone. A new server must not be one: seeds join without streaming data.
if [ -e "$storage/member" ]; then seeds="$seeds,$POD_IP"; fi
print_configuration "$seeds" "$@" > /tmp/cassandra.yaml

# The server resolves its seeds once, and DNS may have had their old addresses then. After all pods were replaced, each
# server would stay alone.
seed_addresses() { for seed in ${seeds//,/ }; do getent ahosts "$seed" || true; done | cut -d ' ' -f 1 | sort -u; }
watch_seeds() {
  loaded=$(seed_addresses)
  until (: < "/dev/tcp/$POD_IP/9042") 2> /dev/null; do sleep 5; done
  while sleep 5; do
    addresses=$(seed_addresses)
    if ! grep -qvxFe "$loaded" <<< "$addresses"; then continue; fi
    if nodetool reloadseeds; then loaded=$addresses; else sleep 60; fi
  done
}
if [ "$replicas" -gt 1 ]; then watch_seeds & fi
#include ../../toolkit/server/java-names.sh
export JVM_EXTRA_OPTS="$java_names ${JVM_EXTRA_OPTS:-}"
if [ -n "${DATABASES:-}" ]; then bash "$here/databases.sh" & fi
while true; do python3 "$here/agent.py" || sleep 1; done &
if [ -n "${METRICS_AGENT:-}" ]; then export JVM_EXTRA_OPTS="-javaagent:$METRICS_AGENT $JVM_EXTRA_OPTS"; fi
supervise start_server
