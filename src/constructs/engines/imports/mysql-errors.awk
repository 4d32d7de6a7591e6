# Turns the errors of a trial into obstacles. The file HEADS has the beginning of each line that the client has read. It
# passes over the errors for a table whose creation has failed.

# The name of a view is in the third line of its statement.
function subject_at(number,  text) {
  text = lines[number] " " lines[number + 1] " " lines[number + 2]
  if (!match(text, /(TABLE|VIEW|INSERT INTO|TRIGGER|FUNCTION|PROCEDURE|EVENT) (`[^`]*`|[^ (`])+/)) return substr(lines[number], 1, 60)
  return substr(text, RSTART, RLENGTH)
}

BEGIN { while ((getline line < ENVIRON["HEADS"]) > 0) lines[++count] = line }
/^ERROR [0-9]+ .* at line [0-9]+: / {
  subject = subject_at($6 + 0)
  table = $8; gsub(/^[^.]*[.]|'$/, "", table)
  if ($2 == 1146 && ("TABLE `" table "`") in has_failed) next
  has_failed[subject] = 1
  sub(/ [(].....[)] at line [0-9]+/, "")
  print subject ": " $0 ($2 == "3098:" ? " Group replication needs InnoDB and a primary key." : "")
}
