# Remembers the declared logins, so that the servers can lock those of a role that the program has removed.
#
# Uses the variable tab.

# update_known_logins RECORD prints the next record. It has the lines `declared USER ROLE` and `removed USER ROLE`, with
# tabs. An earlier version of a password counts as declared for as long as its role is. The program writes at least one
# source, so without one the files are damaged, and say nothing about any role.
update_known_logins() {
  if [ ! -s /accounts/sources ] || [ ! -e /accounts/declared ]; then printf '%s\n' "$1"; return; fi
  { cat /accounts/declared; printf '%s\n' "$1"; } | awk -F "$tab" -v OFS="$tab" '
    $1 == "login" { is_declared[$3] = 1 }
    ($1 == "login" || $1 == "declared" || $1 == "removed") && !seen[$2]++ {
      print ($3 in is_declared ? "declared" : "removed"), $2, $3
    }' | sort
}
