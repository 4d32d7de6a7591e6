# exporter_user prints the line of the exporter's user for the configuration, if the pod has an exporter. The user reads
# no key. It lacks CONFIG GET, which prints the passwords, and SLOWLOG GET, which prints values.
#
# Variables: EXPORTER_USER, EXPORTER_PASSWORD_FILE. Also uses the variable server, and the functions digest and save.

exporter_user() {
  [ -n "${EXPORTER_USER:-}" ] || return 0
  [ -s "$EXPORTER_PASSWORD_FILE" ] || head -c 32 /dev/urandom | digest | save "$EXPORTER_PASSWORD_FILE"
  rights='+ping +info +client|setname +command|info +latency|latest +latency|histogram'
  # Other releases refuse the rule.
  if grep -qaF 'commandlog-slow-execution' "$server"; then rights="$rights +commandlog|len"; fi
  echo "user $EXPORTER_USER on #$(tr -d '\n' < "$EXPORTER_PASSWORD_FILE" | digest) resetchannels -@all $rights"
}
