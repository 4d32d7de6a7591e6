#!/bin/sh
# Holds back a server with data until the others can reach it by its name, and one without data until it is safe to
# start. etcd would start it under the id that it had before it lost its volume, and its vote could elect a server that
# lacks committed writes. So it starts only if no server has ever had a key, or if the leader knows it as a member that
# has never run. It becomes such a member by itself if it is the only one that is missing.
#
# Variables: STATE, MEMBERS, FOUNDING_NAME (the token), POD_NAME, URL (its peer URL), SCHEME, and those of etcdctl.
# Values: shell_folder, client_port, metrics_port.

set -eu
#include busybox.sh
#include peers.sh
#include ../../scripts/library/has-waited.sh
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
others=$(for url in $urls; do if [ "$url" != "$URL" ]; then host_of "$url"; fi; done)

# Waits until the name of this pod leads to it, as toolkit/server/own-name.sh does. BusyBox has no getent.
await_own_name() {
  mkdir -p /tmp/name
  echo "$POD_NAME" > /tmp/name/name
  httpd -f -p "$metrics_port" -h /tmp/name &
  deadline=$(($(date +%s) + 45))
  while sleep 1 && [ "$(date +%s)" -lt "$deadline" ]; do
    if is_own_name && is_own_name && is_own_name; then break; fi
  done
}
is_own_name() { [ "$(fetch "$(host_of "$URL")" name)" = "$POD_NAME" ]; }
#include data.sh
if has_data; then
  if [ -n "$others" ]; then await_own_name; fi
  exit 0
fi

etcdctl_at() { to=$1; shift; etcdctl --endpoints="$SCHEME://$to:$client_port" --dial-timeout=5s --command-timeout=10s "$@"; }

# The id of a founding member is a hash of its URL: computeMemberID in server/etcdserver/api/membership/member.go
founding_id() { printf %s "$1$FOUNDING_NAME" | sha1sum | cut -c 1-16 | sed 's/^0*//'; }
id_metric() { echo "etcd_server_id{server_id=\"$(founding_id "$1")\"} 1"; }

# Serve the metrics that the others read from a running server, to show that this one is empty.
mkdir -p /tmp/empty
{ echo 'etcd_debugging_mvcc_current_revision 0'; id_metric "$URL"; } > /tmp/empty/metrics
httpd -f -p "$metrics_port" -h /tmp/empty &

# The id shows that DNS has not led to another pod, which would count twice.
are_all_new() {
  for url in $urls; do
    if [ "$url" = "$URL" ]; then continue; fi
    metrics=$(fetch "$(host_of "$url")" metrics) || return 1
    echo "$metrics" | grep -x 'etcd_debugging_mvcc_current_revision [01]' > /dev/null || return 1
    echo "$metrics" | grep -xF "$(id_metric "$url")" > /dev/null || return 1
  done
}

# Comparing all member lists also shows that no name resolves to a server of another cluster.
have_same_members() {
  for host in $others; do [ "$(etcdctl_at "$host" member list 2> /dev/null)" = "$members" ] || return 1; done
}

may_start() {
  obstacle=no-leader
  members=
  for peer in $others; do
    if ! fetch "$peer" readyz > /dev/null; then continue; fi
    if members=$(etcdctl_at "$peer" member list 2> /tmp/error); then break; fi
    obstacle=not-listed reason=$(tail -n 1 /tmp/error)
  done
  if [ -z "$members" ]; then
    [ "$STATE" = new ] && are_all_new || return 1
    obstacle=
    may_found
    return
  fi

  # The fields are id, status, name, peer URL and client URL. The client URL is empty until a member's first start.
  own=$(echo "$members" | grep -F ", $URL, " | tr -d ' ')
  id=$(echo "$own" | cut -d , -f 1) has_run=$(echo "$own" | cut -d , -f 5)
  if [ "$STATE" = new ]; then
    obstacle=cluster-exists
    [ -z "$has_run" ] && [ "$id" = "$(founding_id "$URL")" ]
  elif [ -n "$has_run" ]; then
    obstacle=lost-volume
    [ "$(echo "$members" | wc -l)" = "$(echo "$urls" | wc -l)" ] && have_same_members || return 1
    echo 'This server has lost its volume. It leaves the cluster, and joins it as a new member.'
    touch replacing
    sync .
    etcdctl_at "$peer" member remove "$id"
    return 1
  elif [ -z "$own" ]; then
    obstacle=no-member
    if [ -e replacing ]; then etcdctl_at "$peer" member add "$POD_NAME" --peer-urls="$URL" > /dev/null; fi
    return 1
  fi
}

report_obstacle() {
  case $obstacle in
    no-leader) refuse etcd-empty-member ;;
    not-listed) refuse etcd-members-not-listed ;;
    cluster-exists) refuse etcd-cluster-exists ;;
    lost-volume) refuse etcd-replacement-waits ;;
    no-member) refuse etcd-not-a-member ;;
  esac
}

until may_start; do
  if has_waited 15; then report_obstacle; fi
  # An init container has no probe, so only its end brings the refusal to the pod's status. Founders have to stay,
  # because they all need the answers of the others at the same time.
  if has_waited 300 && { [ "$STATE" != new ] || [ -n "$members" ]; }; then exit 1; fi
  # Without an obstacle, the record has refused, and nobody founds.
  if has_waited 15 && [ -z "$obstacle" ]; then exit 1; fi
  sleep 1
done
rm -f replacing
clear_refusal
