# The beginning of backups and restores, which need a shell, tar and the command `nats`.
#
# Variables: NAME, FOLDER, NATS_URL, NATS_CA with encryption, and PASSWORD (of `application`).

set -eu
umask 077
#include client-home.sh
#include ../../toolkit/logins/declared.sh
numbers=$(seq 0 "$(declared database | wc -l)")

# Sets the login for the following commands, and "account" to its name.
account=
log_in() {
  if [ "$1" = 0 ]; then
    account=APPLICATIONS NATS_USER=application NATS_PASSWORD=$PASSWORD
  else
    choose_declared_login "$1"
  fi
  export NATS_USER NATS_PASSWORD
}

# It takes the oldest login of the owner, because the servers may not have a new one yet.
choose_declared_login() {
  account=$(declared database | sed -n "$1p" | cut -f 1)
  role=$(declared database | sed -n "$1p" | cut -f 2)
  login=$(declared login | ROLE=$role awk -F "$tab" '$2 == ENVIRON["ROLE"] "" { print; exit }')
  NATS_USER=${login%%"$tab"*}
  NATS_PASSWORD=$(cat "/accounts/${login##*"$tab"}" 2> /dev/null; echo .)
  NATS_PASSWORD=${NATS_PASSWORD%.}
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
