# Compares the input with the objects of the owner. The script of each tool defines `objects`, which prints a line
# KIND/NAME for each, and `input`, which prints the command for a complete input.
# Values: owner, its title; sets and known, lines KIND/NAME from the input; prefix, which the objects of the database
# have in such a line.
require_whole_input() {
  deployed=$(objects)
  if echo "$sets" | grep -vxF "$deployed"; then fail "These sets are not among the objects of $owner."; fi
  if echo "$deployed" | grep -F "$prefix" | grep -vxF "$known"; then
    fail "The input lacks these objects of $owner, so the last steps could lose them. Run adopt again with: $(input)"
  fi
}
released() {
  deployed=$(objects)
  if echo "$sets" | grep -xF "$deployed"; then fail "These sets are still among the objects of $owner."; fi
}
check() {
  require_no_other_owner
  require_whole_input
  require_existing "$old_objects"
}
