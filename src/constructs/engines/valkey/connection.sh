# The beginning of backups and restores, which need only a shell and the programs of the image.
#
# Variables: NAME (of the database), PASSWORD, CERTIFICATES (empty without encryption), FOLDER.
# Also uses the variables cli_timeout and host.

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
briefly() { (cli_timeout=3 send_command "$@" 2> /dev/null); }

# Prints the host of the primary, or fails. PRIMARY_NAME is its name for Sentinel, and unset without Sentinel.
find_primary() {
  found=$NAME-read-write
  if [ -n "${PRIMARY_NAME:-}" ]; then
    found=$(briefly -h "$NAME-sentinel" -p 26379 sentinel get-master-addr-by-name "$PRIMARY_NAME" | head -n 1)
  fi
  [ -n "$found" ] && briefly -h "$found" ping > /dev/null && echo "$found"
}

# The state of `host`, as toolkit/dumps/restore-steps.sh describes it. The key `restored-from` is the record.
restore_state() {
  keyspace=$(send_command -h "$host" info keyspace) || return
  record=$(send_command -h "$host" mget restored-from) || return
  case $record in
    'unfinished '*) echo unfinished ;;
    '' | *', not all') case $keyspace in *keys=*) echo data ;; *Keyspace*) echo empty ;; *) return 1 ;; esac ;;
    *) echo "restored $record" ;;
  esac
}
