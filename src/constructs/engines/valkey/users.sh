# The declared logins as ACL users. These are not replicated, so each server and each Sentinel applies them.
#
# Functions: `rights_of USER` prints the rules of a user. https://valkey.io/topics/acl/
# Also uses the functions read_password and send_command.

#include ../../toolkit/logins/accounts.sh

digest() { sha256sum | cut -c 1-64; }

# Prints USER RULE... for each login whose password has arrived.
acl_rules() {
  declared login | while IFS=$tab read -r user _ key; do
    if [ -e "/accounts/$key" ]; then echo "$user reset on #$(password_of "$key" | digest) $(rights_of "$user")"; fi
  done
}

# changed_rules BEFORE AFTER prints the rules that lead from one output of acl_rules to another. A user whose rights are
# the same in both gets only its password, so that a change with ACL SETUSER stays.
changed_rules() {
  printf '%s\n' "$1" - "$2" | awk '
    NF < 2 { if (NF) is_after = 1; next }
    { rule = $0; hash = $4; $4 = "" }
    !is_after { applied[$0] = 1; next }
    { if ($0 in applied) print $1, "resetpass", hash; else print rule }'
}

# forget_closed_users PORT. A user that somebody has deleted or switched off gets all of its rules again.
forget_closed_users() {
  if [ -z "${applied_rules:-}" ]; then return 0; fi
  listed=$(send_command 127.0.0.1 "$1" acl list) || true
  case $listed in *'user default '*) ;; *) return 0 ;; esac
  applied_rules=$(printf '%s\n' "$listed" - "$applied_rules" | awk '
    $0 == "-" { is_after = 1; next }
    !is_after { if ($3 == "on") is_on[$2] = 1; next }
    $1 in is_on')
}

# apply_users PORT. The password of the start stays valid beside a new one: the exporter and clients still have it.
apply_users() {
  forget_closed_users "$1"
  latest=$(read_password) wanted_rules=$(acl_rules)
  answers=$({
    changed_rules "${applied_rules:-}" "$wanted_rules" | sed 's/^/acl setuser /'
    locked_users | sed 's/.*/acl setuser & off resetpass/'
    if [ "${latest:-$password}" != "$password" ]; then echo "acl setuser default #$(printf %s "$latest" | digest)"; fi
    echo 'acl whoami'
  } | send_command 127.0.0.1 "$1" | grep -vxE 'OK|')
  if [ "$answers" = default ]; then applied_rules=$wanted_rules; return 0; fi
  # Some of the changes may be in force, so those users get all of their rules the next time.
  applied_rules=$(printf '%s\n' "${applied_rules:-}" "$wanted_rules" | awk '{ rule = $0; $4 = "" } seen[$0]++ { print rule }')
  if [ -n "$answers" ]; then echo "The users are not as declared, which is tried again: ${answers%default}" >&2; fi
  return 1
}
