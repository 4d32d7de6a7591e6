#!/bin/sh
# Runs PgBouncer, and makes it read new logins and a renewed certificate. It reads both only on SIGHUP. It starts
# PgBouncer anew when the primary has vanished, because Linux would keep the full pools for 15 minutes.
#
# Values: settings_file, users_file, certificate_file, port (that of the servers).

set -eu
trap 'exit 143' TERM INT
until [ -e "$users_file" ]; do sleep 1 & wait "$!"; done
files() { cksum "$users_file" "$certificate_file" 2> /dev/null || true; }

# Whether an established connection to a server has six retransmissions or probes without an answer, which take 13
# seconds: https://docs.kernel.org/networking/proc_net_tcp.html. PgBouncer's tcp_user_timeout would also disconnect each
# client that reads a large result slowly, because it counts the time with a closed window: tcp(7).
unanswered=":$(printf %04X "$port") 01 [^ ]+ [^ ]+ (0000000[6-9A-F]|[^ ]+ +[0-9]+ +([6-9]|1[0-9])) "
is_server_lost() { grep -qsE "$unanswered" /proc/net/tcp /proc/net/tcp6; }

loaded=$(files)
pgbouncer "$settings_file" &
server=$!

# Go on until the Service sends no more clients. On SIGINT, PgBouncer lets running transactions end; on SIGTERM it would
# wait for clients that never disconnect. https://www.pgbouncer.org/usage.html#signals
trap 'sleep 5; kill -INT "$server"; wait "$server"; exit 0' TERM INT

while kill -0 "$server" 2> /dev/null; do
  sleep 1 & wait "$!"
  if [ "$(files)" != "$loaded" ]; then
    loaded=$(files)
    kill -HUP "$server"
  fi
  if is_server_lost; then
    echo 'The primary does not answer. Closing all connections, so that the pools have room for the next one.'
    kill -KILL "$server"
    wait "$server" 2> /dev/null || true
    pgbouncer "$settings_file" &
    server=$!
  fi
done
wait "$server"
