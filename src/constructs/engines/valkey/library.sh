#!/bin/sh
# Functions for the other scripts, which need only a shell and the programs of the image, valkey-* or redis-*.
#
# Variables: POD_NAME, SERVICE, DATABASE (prefix of pod names), PASSWORD, DATA (mount path of the claim), CERTIFICATES
# (empty without encryption), and those of `databaseVariables`.
#
# The file `primary` on the claim exists once the server has joined, and names the first primary that it followed. The
# file `empty` exists until it has had the data of a primary. Values: replicas_file.

set -eu
umask 077
here=$(dirname "$0")
me="$POD_NAME.$SERVICE"
# The name by which Sentinel knows the primary.
primary_name=${PRIMARY_NAME:-$DATABASE}
replicas=$(cat "$replicas_file")
server=$(command -v valkey-server || command -v redis-server)
cli=$(command -v valkey-cli || command -v redis-cli)
# A new server listens at this port while it waits, so that ordinal 0 can see that all servers are new.
waiting_port=26380

# Strip the trailing newline that Secrets made from files often have.
password=$(printf %s "$PASSWORD" | tr -d '\r')
if [ -n "$password" ]; then export REDISCLI_AUTH="$password" VALKEYCLI_AUTH="$password"; fi
quoted=$(printf %s "$password" | sed 's/["\\]/\\&/g')

# send_command HOST PORT COMMAND...
send_command() {
  host=$1 port=$2
  shift 2
  if [ -n "$CERTIFICATES" ]; then set -- --tls --cacert "$CERTIFICATES/ca.crt" "$@"; fi
  timeout 3 "$cli" --raw -h "$host" -p "$port" "$@" 2> /dev/null | tr -d '\r'
}

# listen_settings PORT prints the configuration for a listener.
listen_settings() {
  if [ -n "$CERTIFICATES" ]; then
    printf '%s\n' 'port 0' "tls-port $1" "tls-cert-file $CERTIFICATES/tls.crt" "tls-key-file $CERTIFICATES/tls.key" \
      "tls-ca-cert-file $CERTIFICATES/ca.crt" 'tls-auth-clients no' 'tls-replication yes'
  else
    echo "port $1"
  fi
  printf '%s\n' 'protected-mode no' "requirepass \"$quoted\""
}

# acl_users RULE... prints a user for each application, limited to its own keys and channels. Users are not replicated.
acl_users() {
  for number in $(seq "${DATABASES:-0}"); do
    eval "printf %s \"\$DATABASE_${number}_PASSWORD\"" | sha256sum
  done | awk -v rules="$*" '
    {
      user = ENVIRON["DATABASE_" NR "_USER"]
      prefix = ENVIRON["DATABASE_" NR "_NAME"] ":*"
      password[user] = $1
      prefixes[user] = prefixes[user] " ~" prefix " &" prefix
    }
    END { for (user in prefixes) print "user", user, "on", "#" password[user], "resetchannels" prefixes[user], rules }'
}

other_hosts() {
  ordinal=0
  while [ "$ordinal" -lt "$replicas" ]; do
    if [ "$DATABASE-$ordinal" != "$POD_NAME" ]; then echo "$DATABASE-$ordinal.$SERVICE"; fi
    ordinal=$((ordinal + 1))
  done
}

# Replaces a file with standard input. After a power cut it has the old text or the new one.
save() {
  cat > "$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
  sync "$DATA"
}

# PID 1 ignores SIGTERM unless it has a handler, and a shell runs the handler only during `wait`.
trap 'exit 143' TERM INT
pause() { sleep 1 & wait "$!"; }
