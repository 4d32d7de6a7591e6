# Turns the errors of a trial into obstacles. It passes over those that follow from an earlier one, or from a line in the
# file UNREADABLE. It prints only the name in a statement, because the rest could have a password.

function words(text) { gsub(/"/, "", text); gsub(/\t/, " ", text); return " " text " " }

BEGIN { while ((getline line < ENVIRON["UNREADABLE"]) > 0) failed = failed words(line) }
sub(/^psql:[^ ]* ERROR:  /, "") { sub(/ at character [0-9]+$/, ""); error = $0 }
error != "" && sub(/^psql:[^ ]* STATEMENT:  /, "") {
  sub(/ ?[(';].*| (AS|IS|USING)( .*)?$/, "")
  missing = error
  is_missing = sub(/^(relation|type|function) /, "", missing) && sub(/([(].*)? does not exist$/, "", missing)
  if (!is_missing || !index(failed, words(missing))) print $0 ": " error
  failed = failed words($0)
  error = ""
}
