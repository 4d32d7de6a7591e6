#!/bin/sh
# Runs the client in an old or a new pod. Arguments: the old port, the new port, and a command.
# Values: prefix, that of the variables of Bitnami's image.
cli=$(command -v valkey-cli || command -v redis-cli)
if [ -d /opt/bitnami ]; then
  port=$1 password=$(printenv "${prefix}_PASSWORD" || cat "$(printenv "${prefix}_PASSWORD_FILE")" 2> /dev/null)
  certificate=$(printenv "${prefix}_TLS_CERT_FILE") key=$(printenv "${prefix}_TLS_KEY_FILE")
  tls=${certificate:+--tls --insecure --cert $certificate --key $key}
else
  port=$2 password=$(printf %s "$PASSWORD") tls=${CERTIFICATES:+--tls --insecure}
fi
shift 2
if [ -n "$password" ]; then export REDISCLI_AUTH="$password" VALKEYCLI_AUTH="$password"; fi
exec "$cli" --raw -h 127.0.0.1 -p "$port" $tls "$@"
