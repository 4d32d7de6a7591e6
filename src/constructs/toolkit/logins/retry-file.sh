# Needs $name and $checksum, and two functions of the engine. run_input runs the SQL of its input and records the file.
# `line_of_timeout MESSAGE` prints the line of the statement, if the message says that its wait for a lock has ended.
#
# run_file replaces the function of that name, which tries once. While a statement waits for a lock, the application's queries wait behind that statement. So
# the statement gives up, and the file goes on after a pause, in a new session.
#
# /sql/.commits.NAME is there if the file commits in parts. Its lines are FIRST LAST COMMIT: the changes in the lines
# FIRST to LAST have committed if a statement after the line COMMIT fails. It ends before the first statement that needs
# more of its session than settings.

# committed_before LINE prints a script of sed that blanks these changes. It fails if the file cannot go on there.
committed_before() {
  if [ ! -e "/sql/.commits.$name" ]; then return 0; fi
  while read -r first last commit; do
    if [ "${commit:-$1}" -lt "$1" ]; then echo "$first,$last s/.*//"; fi
    if [ "$last" -ge "$1" ]; then return 0; fi
  done < "/sql/.commits.$name"
  return 1
}

# try_file SCRIPT prints `done`, or the line of a statement that gave up, or nothing.
try_file() {
  { if LC_ALL=C sed -e "$1" "/sql/$name" | run_input; then echo "$checksum"; fi; } 2>&1 | while IFS= read -r message; do
    case $message in
      "$checksum") echo 'done' ;;
      LOCATION:*) ;;
      *) printf '%s\n' "$message" >&2; line_of_timeout "$message" ;;
    esac
  done
}

run_file() {
  blanks='' pause=5
  while outcome=$(try_file "$blanks" | tail -n 1); [ "$outcome" != 'done' ]; do
    if [ -z "$outcome" ]; then echo "$name did not run to its end." >&2; return 1; fi
    if ! blanks=$(committed_before "$outcome"); then
      echo "$name cannot go on in a new session, because it needs variables, temporary tables or procedures of this one." >&2
      return 1
    fi
    echo "$name has given up its wait for a lock, so that other queries go on. It tries again in $pause seconds."
    sleep "$pause"
    if [ "$pause" -lt 40 ]; then pause=$((pause * 2)); fi
  done
}
