# For the pod of a server that mounts `accountsVolume`. The kubelet updates its files within 90 seconds.
#
# /accounts/KEY is the password of a login, and /accounts/admin/KEY one of the servers themselves.

#include declared.sh
# password_of KEY prints a password, and fails if it has not arrived yet. Applications send it byte for byte, so keep a
# newline at its end: password=$(password_of "$key" && echo .) && password=${password%.}
password_of() { cat "/accounts/$1" 2> /dev/null; }
report_missing_passwords() {
  declared login | while IFS=$tab read -r user _ key; do
    if [ ! -e "/accounts/$key" ]; then printf 'The role %s waits for the password from its Secret.\n' "$user" >&2; fi
  done
}
# watch_accounts STATE APPLY runs APPLY whenever the files or the output of STATE have changed, and again until it
# succeeds. It never returns. `set -e` has no effect within these commands, except in their `$(...)` with dash.
watch_accounts() {
  applied=
  while true; do
    present=$({ set +e; "$1"; cat /accounts/* /accounts/admin/*; } 2> /dev/null | cksum) || true
    if [ "$present" != "$applied" ]; then report_missing_passwords; fi
    if [ "$present" = "$applied" ] || "$2"; then applied=$present; else applied=; sleep 10; fi
    sleep 5
  done
}
