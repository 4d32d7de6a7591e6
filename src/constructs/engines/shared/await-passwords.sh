# For servers that do not store their users: await_passwords returns when each declared login has its password. It
# needs accounts.sh.

await_passwords() {
  for key in $(declared login | cut -f 3); do
    if [ ! -e "/accounts/$key" ]; then echo "Waiting for the password $key from the Deployment of the accounts." >&2; fi
    until [ -e "/accounts/$key" ] || ! declared login | cut -f 3 | grep -qxF "$key"; do sleep 1 & wait "$!"; done
  done
}
