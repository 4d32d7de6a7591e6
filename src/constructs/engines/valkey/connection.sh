# The beginning of backups and restores, which need only a shell and the programs of the image.
#
# Variables: NAME (of the database), PASSWORD, CERTIFICATES (empty without encryption), FOLDER.

set -eu
umask 077
cli=$(command -v valkey-cli || command -v redis-cli)
# Strip the trailing newline that Secrets made from files often have.
password=$(printf %s "$PASSWORD" | tr -d '\r')
export REDISCLI_AUTH="$password" VALKEYCLI_AUTH="$password"
send_command() {
  if [ -n "$CERTIFICATES" ]; then set -- --tls --cacert "$CERTIFICATES/ca.crt" "$@"; fi
  ${cli_timeout:+timeout $cli_timeout} "$cli" --raw -e "$@"
}
