#!/bin/bash
# The steps of an asynchronous replica.
#
#   replica.sh copy     prints the statements that fill an empty server with a dump of the primary
#   replica.sh follow   gives the running replica the present password and the time limits of its connection
#
# Variables: DATABASE (prefix of the names of pods and Services), PASSWORD, REPLICATION_PASSWORD. Values:
# replication_user, and those of `ReplicaDialect` in dialects.ts.

set -euo pipefail
#include passwords.sh
replication_password() { quoted "$(admin_password replication-password "$REPLICATION_PASSWORD")"; }

copy() {
  # The address of the Service stays when the primary restarts. DNS would cache that of its previous pod.
  primary=$DATABASE-read-write
  echo "This replica is new, and copies $primary." >&2
  remote=(--no-defaults -h "$primary" -u root)
  encrypted=$public_key
  if [ -e /certificates ]; then
    # The certificate may have other names only.
    if [ "$client" = mysql ]; then
      remote+=(--ssl-mode=REQUIRED)
    else
      remote+=(--ssl --skip-ssl-verify-server-cert)
    fi
    encrypted=", ${source}_SSL = 1, ${source}_SSL_VERIFY_SERVER_CERT = 0"
  fi
  export MYSQL_PWD
  until MYSQL_PWD=$(admin_password password "$PASSWORD") && "$client" "${remote[@]}" --connect-timeout=5 <<< "
    SET sql_mode = ''; CREATE USER IF NOT EXISTS $replication_user@'%' IDENTIFIED BY $(replication_password);
    GRANT REPLICATION SLAVE ON *.* TO $replication_user@'%'" 2>&1 | { grep ^ERROR >&2 || true; }; do sleep 2; done
  # Set the source before the dump, because a new host resets the position.
  echo "SET sql_mode = ''; $change ${source}_HOST = '$primary', ${source}_USER = '$replication_user',"
  echo "${source}_PASSWORD = $(replication_password)$encrypted;"
  "$dump" "${remote[@]}" "$position_option" --all-databases --single-transaction --routines --events --hex-blob \
    --max-allowed-packet=1G
}

follow() {
  # An administrator may have stopped it.
  [ "$("$client" -E -e "SHOW $replica STATUS" | grep -cE '_Running: (Yes|Connecting|Preparing)')" = 2 ]
  trap '"$client" -e "START $replica $threads"' EXIT
  "$client" --binary-mode <<< "SET sql_mode = ''; STOP $replica $threads;
    $change ${source}_PASSWORD = $(replication_password), ${source}_CONNECT_RETRY = 2,
    ${source}_HEARTBEAT_PERIOD = 2$retries" 2>&1 | { grep ^ERROR >&2 || true; }
}

"$1"
