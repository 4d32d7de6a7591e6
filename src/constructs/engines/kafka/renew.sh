#!/bin/bash
# Restarts the container for a renewed certificate, if it is its turn: renew.sh OTHER_CONTROLLERS. Kafka can reload the
# certificate of a listener, but up to 4.3 a server goes on showing the old one to the controllers, and is locked out
# when that has expired: https://github.com/apache/kafka/pull/23288
#
# It is the turn of a server when all with a lower ordinal show the new certificate, and the cluster can do without it.
# So a certificate with which the first server cannot start stops no other.
#
# Variables: POD_HOST, CONTROLLERS, CERTIFICATES, SERVER (its process id).

#include tools.sh
#include ../../scripts/library/namespace-flag.sh
server=$POD_HOST controllers=$*
first_certificate() { sed -n '/BEGIN CERTIFICATE/,$p' | sed '/END CERTIFICATE/q' | tr -d ' \r\n'; }
wanted=$(first_certificate < "$CERTIFICATES/tls.crt")
if [ "$(first_certificate < /tmp/server.pem)" = "$wanted" ]; then
  echo "The certificate is the same. For a changed ca.crt, run: kubectl $(namespace_flag)rollout restart statefulset/${POD_NAME%-*}"
  exit 0
fi

postpone() { echo "This server restarts for the new certificate when $1."; return 1; }
may_restart() {
  for ((earlier = id - 1; earlier >= 0; earlier--)); do
    name=${POD_NAME%-*}-$earlier
    shown=$(timeout 60 keytool -J-Xmx32m -printcert -rfc -sslserver "$name.${POD_HOST#*.}:$((earlier < CONTROLLERS ? 9093 : 9092))" | first_certificate)
    [ "$shown" = "$wanted" ] || postpone "$name shows it" || return
  done
  for host in $controllers; do is_open "$host" 9093 || postpone "$host runs" || return; done
  # This fails if the authority is new, or the old certificate has expired. The servers then cannot catch up with each
  # other before a majority has restarted.
  describe --under-replicated-partitions || return 0
  for host in $controllers; do is_open "$host" 9092 || postpone "$host has joined" || return; done
  [ "$(scan_partitions 'field("Replicas") { count++ } END { print count + 0 }')" = 0 ] || postpone 'all copies are in sync'
}

may_restart || exit
# First become unready, so that the disruption budget lets no drain take another server.
touch /tmp/behind
sleep 20
if ! may_restart; then rm -f /tmp/behind; exit 1; fi
echo 'This server restarts for the new certificate.'
kill "$SERVER"
