# The parts of a start that a server has if there can be others.
#
# Values: buffer_mib.
# Also uses the variables DATA, me, password and primary.

#include server.sh
#include set-aside.sh
#include waiting-server.sh
#include ../../toolkit/bootstrap/may-found.sh
#include other-data.sh

# configure NAME VALUE repeats until the server takes the setting.
configure() { until [ "$(send_command 127.0.0.1 6379 config set "$@")" = OK ]; do sleep 1; done; }
apply_accounts() { apply_users 6379 && change_password 6379 'config set masterauth'; }

# Packets to a deleted pod are dropped, and DNS caches its address, so an attempt to connect can hang until
# repl-timeout, by default 60 seconds. That limit also covers a full copy, so it is lowered only while the replica has
# no connection. Each attempt resolves the name anew.
is_connecting() { send_command 127.0.0.1 6379 role | grep -qxE 'connect(ing)?'; }
watch_link() {
  while sleep 2; do
    if ! is_connecting; then continue; fi
    usual=$(send_command 127.0.0.1 6379 config get repl-timeout | grep -x '[0-9][0-9]*') || continue
    configure repl-timeout 2
    while is_connecting; do sleep 1; done
    configure repl-timeout "$usual"
  done
}

# run_member LINES ARGUMENT... starts the server, and records `primary`.
run_member() {
  lines=$(
    printf '%s\n' "$1" "masterauth $(quote "$password")" "replica-announce-ip $me"
    echo "client-output-buffer-limit replica ${buffer_mib}mb 0 0"
    saved_users "$DATA/server.conf"
  )
  shift
  echo "$primary" | save "$DATA/primary"
  watch_link &
  run_server "$lines" "$@"
}
