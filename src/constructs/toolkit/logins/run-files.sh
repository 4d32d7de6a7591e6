# run_files runs each file in /sql that the database has no record of. A Job runs again whenever its pod changes, and a
# seed must not. /sql/.index has a line for each file, in their order: NAME CHECKSUM. Neither has a quote.
#
# The engine defines two functions, which read $name and $checksum. recorded_checksum prints nothing for a new file.
# run_file runs the file and records it, in one transaction.

run_files() {
  while read -r name checksum; do
    recorded=$(recorded_checksum < /dev/null)
    if [ -z "$recorded" ]; then
      echo "Running $name."
      run_file < /dev/null
    elif [ "$recorded" = "$checksum" ]; then
      echo "$name has run before."
    else
      echo "$name has changed since it ran. Undo that change, and add a new file. To run it again, rename it." >&2
      exit 1
    fi
  done < /sql/.index
}
