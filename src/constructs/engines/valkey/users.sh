# The declared logins as ACL users. These are not replicated, so each server and each Sentinel applies them.
#
# Functions: `rights_of USER` prints the rules of a user. https://valkey.io/topics/acl/

#include ../shared/accounts.sh

digest() { sha256sum | cut -c 1-64; }

# Prints USER RULE... for each login whose password has arrived.
acl_rules() {
  declared login | while IFS=$tab read -r user _ key; do
    if [ -e "/accounts/$key" ]; then echo "$user reset on #$(password_of "$key" | digest) $(rights_of "$user")"; fi
  done
}

# apply_users PORT. The password of the start stays valid beside a new one: the exporter and clients still have it.
apply_users() {
  latest=$(read_password)
  answers=$({
    acl_rules | sed 's/^/acl setuser /'
    declared revoked | sed 's/.*/acl setuser & off resetpass/'
    if [ "${latest:-$password}" != "$password" ]; then echo "acl setuser default #$(printf %s "$latest" | digest)"; fi
    echo 'acl whoami'
  } | send_command 127.0.0.1 "$1" | grep -vxE 'OK|')
  if [ "$answers" = default ]; then return 0; fi
  if [ -n "$answers" ]; then echo "The users are not as declared, which is tried again: ${answers%default}" >&2; fi
  return 1
}
