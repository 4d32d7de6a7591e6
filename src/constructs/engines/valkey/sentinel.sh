#!/bin/sh
# Starts the Sentinel of a server, once that server has joined.

. "$(dirname "$0")/library.sh"

rights_of() {
  printf '%s ' allchannels +@connection -@dangerous +role +subscribe +psubscribe +unsubscribe +punsubscribe
  printf '+sentinel|%s ' get-master-addr-by-name master masters replicas slaves sentinels
}
# FLUSHCONFIG saves the users for a start within the container.
apply_accounts() {
  apply_users 26379 &&
  change_password 26379 "sentinel set $primary_name auth-pass" 'sentinel config set sentinel-pass' &&
  [ "$(send_command 127.0.0.1 26379 sentinel flushconfig)" = OK ]
}

until [ -s "$DATA/primary" ]; do pause; done
file="$DATA/sentinel.conf"
touch "$file"
primary=$(sed -n 's/^sentinel monitor [^ ]* \([^ ]*\) .*/\1/p' "$file")
# The saved primary may have been scaled away. The last server then takes over when it starts.
if [ "$replicas" = 1 ] && [ "${primary:-$me}" != "$me" ]; then
  until role=$(send_command 127.0.0.1 6379 info replication | grep '^role:'); do pause; done
  if [ "$role" = role:master ]; then primary=$me; fi
fi
{
  listen_settings 26379
  printf '%s\n' 'dir /tmp' "sentinel sentinel-pass $(quote "$password")" 'sentinel resolve-hostnames yes' \
    'sentinel announce-hostnames yes' "sentinel announce-ip $me"
  setting() { printf 'sentinel %s %s %s\n' "$1" "$primary_name" "$2"; }
  setting monitor "${primary:-$(cat "$DATA/primary")} 6379 $((replicas / 2 + 1))"
  setting auth-pass "$(quote "$password")"
  setting down-after-milliseconds 5000
  setting failover-timeout 30000
  setting parallel-syncs "$replicas"
  acl_rules | sed 's/^/user /'
  saved_users "$file"
  # Keep the state of Sentinel, except for servers that were scaled away.
  awk -v replicas="$replicas" '
    /^sentinel (myid|current-epoch|config-epoch|leader-epoch) / { print }
    /^sentinel known-(replica|sentinel) / { ordinal = $4; sub(/\..*/, "", ordinal); sub(/.*-/, "", ordinal); if (ordinal + 0 < replicas) print }
  ' "$file"
} | save "$file"
watch_accounts true apply_accounts &
if [ -z "$CERTIFICATES" ]; then supervise "$server" "$file" --sentinel; fi

# Sentinel has no command that loads a certificate. It starts again within the container, which takes a moment only.
reload_certificates() { touch /tmp/renewed && kill "$(cat /tmp/sentinel.pid)"; }
watch_certificates reload_certificates
while true; do
  "$server" "$file" --sentinel &
  echo "$!" > /tmp/sentinel.pid
  wait "$!"
  rm /tmp/renewed
done
