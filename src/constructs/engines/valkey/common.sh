# The functions that all servers and Sentinels need, with the programs of the image, valkey-* or redis-*.
#
# Variables: PASSWORD, CERTIFICATES (empty without encryption).

set -eu
umask 077
#include ../../scripts/library/save.sh
#include ../../toolkit/server/supervise.sh
#include ../../toolkit/tls/watch-certificates.sh
#include users.sh
server=$(command -v valkey-server || command -v redis-server)
cli=$(command -v valkey-cli || command -v redis-cli)
# The file changes in a running pod. Strip the trailing newline that Secrets made from files often have.
read_password() { { cat /accounts/admin/password 2> /dev/null || printf %s "${PASSWORD:-}"; } | tr -d '\r'; }
use_password() { if [ -n "$1" ]; then export REDISCLI_AUTH="$1" VALKEYCLI_AUTH="$1"; fi; }
password=$(read_password)
use_password "$password"

# send_command HOST PORT COMMAND... Without a command, it reads commands from stdin.
send_command() {
  host=$1 port=$2
  shift 2
  timeout 3 "$cli" --raw -h "$host" -p "$port" ${CERTIFICATES:+--tls --cacert "$CERTIFICATES/ca.crt"} "$@" \
    2> /dev/null | tr -d '\r'
}
quote() { printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"; }

# listen_settings PORT
listen_settings() {
  if [ -n "$CERTIFICATES" ]; then
    printf '%s\n' 'port 0' "tls-port $1" "tls-cert-file $CERTIFICATES/tls.crt" "tls-key-file $CERTIFICATES/tls.key" \
      "tls-ca-cert-file $CERTIFICATES/ca.crt" 'tls-auth-clients no' 'tls-replication yes'
  else
    echo "port $1"
  fi
  printf '%s\n' 'protected-mode no' "requirepass $(quote "$password")"
}
