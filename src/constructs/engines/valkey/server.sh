# The parts of a start that are the same with and without Sentinel.
#
# Values: lines_file (the lines of the user, if there are any).

#include ../shared/supervise.sh
#include ../shared/watch-certificates.sh
#include modules.sh

# configure NAME VALUE repeats until the server takes the setting.
configure() { until [ "$(send_command 127.0.0.1 6379 config set "$@")" = OK ]; do sleep 1; done; }

# A power cut can leave zeros at the end of the append-only file, and the server would never start again.
repair_log() {
  for file in "$DATA"/appendonlydir/*.incr.aof "$DATA/appendonly.aof"; do
    if [ ! -s "$file" ] || [ "$(tail -c 1 "$file" | tr '\0' 0)" != 0 ]; then continue; fi
    echo "$file ends with a write that a power cut has interrupted, which is removed."
    echo y | "$(command -v valkey-check-aof || command -v redis-check-aof)" --fix "$file"
  done
}

reload_certificates() { [ "$(send_command 127.0.0.1 6379 config set tls-cert-file "$CERTIFICATES/tls.crt")" = OK ]; }

# run_server LINES ARGUMENT... starts the server, with more lines in its configuration file.
run_server() {
  lines=$1
  shift
  # Functions are global, so applications may not use them. Redis 6.2 has none, and refuses the rule.
  case $("$server" --version) in *' v=6.'*) functions= ;; *) functions=-function ;; esac
  {
    listen_settings 6379
    printf '%s\n' "dir $DATA" "masterauth \"$quoted\"" "replica-announce-ip $me" "$lines"
    { echo "$*"; cat "$lines_file" 2> /dev/null || true; } | image_modules
    # Client libraries send ROLE and INFO when they connect.
    acl_users +@all -@admin -@dangerous $functions -script '+script|load' '+script|exists' +role +info
  } > "$DATA/server.conf"
  echo "$primary" | save "$DATA/primary"
  watch_certificates reload_certificates
  supervise "$server" "$DATA/server.conf" "$@"
}
