# The parts of a start that all servers have.
#
# Values: lines_file (the lines of the user, if there are any).
# Also uses the variables DATA, TLS_PORT (if it has a second port), certificate_folder, server and, with Sentinel, replaceable (the name of the server's process),
# and the functions acl_rules, declared, listen_settings,
# send_command, supervise, watch_accounts and watch_certificates.

#include exporter-user.sh
#include fit-memory.sh
#include modules.sh
#include restore-gate.sh
#include ../../toolkit/server/watch-volume.sh

# Functions are global, so applications may not use them. Redis 6.2 has none, and refuses the rule.
case $("$server" --version) in *' v=6.'*) functions= ;; *) functions=-function ;; esac

# A user has the keys and channels of its databases. Client libraries send ROLE and INFO when they connect. With the
# whole server, it also has the commands that see or change all keys, and BullMQ finds its workers with CLIENT LIST.
rights_of() {
  printf %s "resetchannels +@all -@admin -@dangerous $functions -script +script|load +script|exists +role +info"
  declared grant | user=$1 whole=$(declared all-keys) awk -F '\t' '
    $1 "" != ENVIRON["user"] { next }
    { keys = $2 ":*" }
    ENVIRON["whole"] != "" { keys = "*"; printf " +keys +sort +restore +flushdb +flushall +swapdb +client|list" }
    $3 == "read-only" { printf " %%R~%s (resetchannels &%s +subscribe +psubscribe)", keys, keys; next }
    { printf " ~%s &%s", keys, keys; writes = 1 }
    END { if (!writes) printf " -@write" }'
  if awaits_restore; then printf ' off'; fi
}

# A power cut can leave zeros at the end of the append-only file, and the server would never start again.
repair_log() {
  for file in "$DATA"/appendonlydir/*.incr.aof "$DATA/appendonly.aof"; do
    if [ ! -s "$file" ] || [ "$(tail -c 1 "$file" | tr '\0' 0)" != 0 ]; then continue; fi
    echo "$file ends with a write that a power cut has interrupted, which is removed."
    echo y | "$(command -v valkey-check-aof || command -v redis-check-aof)" --fix "$file"
  done
}

reload_certificates() { [ "$(send_command 127.0.0.1 6379 config set tls-cert-file "$certificate_folder/tls.crt")" = OK ]; }

# See offered-tls.ts.
offered_settings() {
  if [ -z "${TLS_PORT:-}" ]; then return 0; fi
  printf '%s\n' "tls-port $TLS_PORT" "tls-cert-file $certificate_folder/tls.crt" "tls-key-file $certificate_folder/tls.key" \
    'tls-auth-clients no'
}

# run_server LINES ARGUMENT... starts the server, with more lines in its configuration file. It needs `apply_accounts`.
run_server() {
  repair_log
  watch_certificates reload_certificates
  if [ ! -e "$DATA/server.conf" ]; then touch "$gate"; fi
  applied_rules=$(acl_rules)
  {
    listen_settings 6379
    offered_settings
    printf '%s\n' "dir $DATA" "$1"
    { echo "$*"; cat "$lines_file" 2> /dev/null || true; } | image_modules
    printf '%s\n' "$applied_rules" | sed -n 's/^./user &/p'
    exporter_user
  } > "$DATA/server.conf"
  shift
  watch_accounts update_gate apply_accounts &
  case "$* $(cat "$lines_file" 2> /dev/null)" in *allkeys-*) fit_memory & ;; esac
  watch_volume "$DATA" "${replaceable:-}"
  supervise "$server" "$DATA/server.conf" "$@"
}
