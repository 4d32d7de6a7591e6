# check_logins tries each declared login until it works. It never returns.
#
# The engine defines log_in, which reads $user, $database and $password, and prints the reason if it fails.
# copy-passwords.sh writes each password to /logins/KEY, and waits for the same password in /logins/works/KEY.

#include declared.sh

check_login() {
  password=$(cat "/logins/$key" && echo .)
  password=${password%.}
  if [ "$(cat "/logins/works/$key" 2> /dev/null && echo .)" = "$password." ]; then return 0; fi
  problem=$(declared grant | while IFS=$tab read -r grantee database _; do
    if [ "$grantee" = "$user" ] && ! reason=$(log_in 2>&1 < /dev/null); then echo "$database: $reason"; fi
  done)
  if [ -z "$problem" ]; then
    printf %s "$password" > "/logins/works/$key"
    rm -f "/logins/problems/$key"
    echo "The login $user works."
  elif [ "$problem" != "$(cat "/logins/problems/$key" 2> /dev/null)" ]; then
    printf '%s\n' "$problem" > "/logins/problems/$key"
    printf 'The login %s does not work yet. If this lasts two minutes, see the log of the servers. %s\n' \
      "$user" "$problem" >&2
  fi
}

check_logins() {
  trap 'exit 143' TERM INT
  mkdir -p /logins/works /logins/problems
  while true; do
    declared login | while IFS=$tab read -r user _ key; do
      if [ -e "/logins/$key" ]; then check_login; fi
    done &
    wait "$!" || true
    sleep 3 & wait "$!"
  done
}
