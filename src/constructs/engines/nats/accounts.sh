# The beginning of backups and restores, which need a shell, tar and the command `nats`.
#
# Variables: NAME, FOLDER, NATS_URL, NATS_CA with encryption, PASSWORD (of `application`), and those of
# `databaseVariables`.

set -eu
umask 077
# Without these, the command needs an entry for its user in /etc/passwd.
export HOME=/tmp XDG_CONFIG_HOME=/tmp XDG_DATA_HOME=/tmp
cd
numbers=$(seq 0 "${DATABASES:-0}")
export DATABASE_0_NAME=APPLICATIONS DATABASE_0_USER=application DATABASE_0_PASSWORD="$PASSWORD"

# Sets the login for the following commands, and "account" to its name.
account=
log_in() {
  eval "account=\$DATABASE_$1_NAME NATS_USER=\$DATABASE_$1_USER NATS_PASSWORD=\$DATABASE_$1_PASSWORD"
  export NATS_USER NATS_PASSWORD
}

# The stream RESTORED records which file is restored.
restore_record() { nats stream info RESTORED --json 2> /dev/null | sed -n 's/^ *"description": "\(.*\)",$/\1/p'; }
streams() {
  names=$(nats stream ls --names) || exit
  printf '%s\n' "$names" | sed '/^RESTORED$/d'
}

work="$FOLDER/.unfinished-streams-of-$NAME"
rm -rf "$work"
trap 'rm -rf "$work"' EXIT
