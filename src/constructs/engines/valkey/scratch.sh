# A server in this pod that loads FILE, for a restore and a verification. It needs `cli`.
#
# Variables: MODULES (the `loadmodule` lines of the user), DATABASES, CERTIFICATES (empty without encryption).
# Also uses the variable FOLDER.

#include modules.sh
socket=/tmp/restore
# That server has no password. After a failed AUTH, the client would skip the SELECT of its database.
local_command() { env -u REDISCLI_AUTH -u VALKEYCLI_AUTH "$cli" -s "$socket" --raw -e "$@"; }

# Starts the server, which ends unless the file is complete and has the right checksum.
is_whole() {
  ln -sf "$FOLDER/$FILE" /tmp/restore.rdb
  {
    printf '%s\n' 'port 0' "unixsocket $socket" 'save ""' 'dir /tmp' 'dbfilename restore.rdb' 'loglevel warning' \
      "databases ${DATABASES:-16}" 'sanitize-dump-payload yes'
    # Without its module, a key can be neither loaded nor sent.
    printf '%s\n' "${MODULES:-}"
    printf %s "${MODULES:-}" | image_modules
    if [ -n "${CERTIFICATES:-}" ]; then
      printf '%s\n' 'tls-cluster yes' "tls-ca-cert-file $CERTIFICATES/ca.crt" "tls-cert-file $CERTIFICATES/tls.crt" \
        "tls-key-file $CERTIFICATES/tls.key"
    fi
  } | "$(command -v valkey-server || command -v redis-server)" - &
  until [ "$(local_command ping 2> /dev/null)" = PONG ]; do
    if ! kill -0 "$!" 2> /dev/null; then return 1; fi
    sleep 1
  done
}

# Deletes the records of the database that the backup was taken from, and sets `keyspace`.
prepare_keys() {
  local_command del restored-from > /dev/null
  local_command function delete cdk8s_stateful > /dev/null 2>&1 || true
  keyspace=$(local_command info keyspace)
}
