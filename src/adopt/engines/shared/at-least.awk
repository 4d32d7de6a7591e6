# Fails unless the input has each name of the file "recorded", with the same or a higher number.
{ now[$1] = $2 }
END {
  while ((getline < recorded) > 0) {
    count++
    if (!($1 in now) || now[$1] + 0 < $2 + 0) { print recorded ": missing or behind: " $0; failed = 1 }
  }
  if (!count) print recorded " is missing or empty."
  exit failed || !count
}
