# check_logins tries each declared login until it works, and from then on every 30 seconds. It never returns.
#
# The engine defines log_in, which reads $user, $database and $password, and prints the reason if it fails. It may
# also define log_in_again, for a login that has worked, and try_writing, which must not change anything.
# copy-passwords.sh writes each password to /logins/KEY, and waits for the same password in /logins/works/KEY.
#
# While a login keeps failing, /logins/refusal fails the readiness probe of this container. copy-passwords.sh hands
# /logins/refused-at to the servers, which then apply the accounts again.

#include declared.sh
#include ../../scripts/library/refuse.sh

# problem_with FUNCTION [ACCESS] prints its failures in the databases of `user`, except those with that access.
problem_with() {
  if ! command -v "$1" > /dev/null; then return 0; fi
  declared grant | while IFS=$tab read -r grantee database access; do
    if [ "$grantee" != "$user" ] || [ "$access" = "${2:-}" ]; then continue; fi
    if ! reason=$("$1" 2>&1 < /dev/null); then echo "$database: $reason"; fi
  done
}

# note_failure login|writes SECONDS keeps `problem`, and the time from which it counts.
note_failure() {
  due=$(($(date +%s) + $2))
  if [ -e "/logins/failing/$key" ]; then read -r due _ < "/logins/failing/$key"; fi
  printf '%s\n' "$due $1 $(printf %s "$problem" | tr '\t\n' '  ' | cut -c 1-400)" > "/logins/failing/$key"
}

check_new_login() {
  problem=$(problem_with log_in)
  if [ -z "$problem" ]; then
    printf %s "$password" > "/logins/works/$key"
    rm -f "/logins/problems/$key" "/logins/failing/$key"
    echo "The login $user works."
    return
  fi
  # A restore keeps the logins out for as long as it takes.
  if [ -z "$(declared restore)" ]; then note_failure login 300; fi
  if [ "$problem" != "$(cat "/logins/problems/$key" 2> /dev/null)" ]; then
    printf '%s\n' "$problem" > "/logins/problems/$key"
    printf 'The login %s does not work yet. If this lasts two minutes, see the log of the servers. %s\n' \
      "$user" "$problem" >&2
  fi
}

# Most failovers are over before a failure counts.
check_known_login() {
  problem=$(problem_with "$(command -v log_in_again || echo log_in)")
  if [ -n "$problem" ]; then note_failure login 30; return; fi
  problem=$(problem_with try_writing read-only)
  if [ -n "$problem" ]; then note_failure writes 30; else rm -f "/logins/failing/$key"; fi
}

check_login() {
  password=$(cat "/logins/$key" && echo .)
  password=${password%.}
  if [ "$(cat "/logins/works/$key" 2> /dev/null && echo .)" != "$password." ]; then
    check_new_login
  elif [ "$pause" -le 0 ] || [ -e "/logins/failing/$key" ]; then
    check_known_login
  fi
}

# Prints the refusal for the first login that has failed for long enough.
lasting_refusal() {
  declared login | while IFS=$tab read -r user _ key; do
    if [ ! -e "/logins/failing/$key" ]; then continue; fi
    read -r due what reason < "/logins/failing/$key"
    now=$(date +%s)
    if [ "$now" -lt "$due" ]; then continue; fi
    if [ "$what" = writes ]; then refuse writes-refused; else refuse login-refused; fi 2>&1
    # The container goes on, so this is not the reason of its next exit.
    clear_refusal
    # While the refusal lasts, the servers try again only every five minutes.
    asked=$([ -e /logins/refusal ] && cat /logins/refused-at 2> /dev/null) || true
    if [ "$what" = login ] && [ "$now" -ge $((${asked:-0} + 300)) ]; then echo "$now" > /logins/refused-at; fi
    break
  done
}

report_logins() {
  text=$(lasting_refusal)
  if [ -z "$text" ]; then
    if [ -e /logins/refusal ]; then rm /logins/refusal; echo 'All logins work again.'; fi
  elif [ "$text" != "$(cat /logins/refusal 2> /dev/null)" ]; then
    printf '%s\n' "$text" > /logins/refusal
    printf '%s\n' "$text" >&2
  fi
}

check_logins() {
  trap 'exit 143' TERM INT
  mkdir -p /logins/works /logins/problems /logins/failing
  pause=0
  while true; do
    if [ "$pause" -le 0 ]; then began=$(date +%s); fi
    {
      declared login | while IFS=$tab read -r user _ key; do
        if [ -e "/logins/$key" ]; then check_login; fi
      done
      report_logins
    } &
    wait "$!" || true
    # Some clients take seconds of processor time to start, so a slow round makes the pause longer.
    if [ "$pause" -le 0 ]; then pause=$((10 * ($(date +%s) - began) + 30)); fi
    if [ "$pause" -gt 300 ]; then pause=300; fi
    sleep 3 & wait "$!"
    pause=$((pause - 3))
  done
}
