# Needs three functions of the engine, which read $name and $checksum. recorded_checksum prints nothing for a new file.
# `record TEXT` stores a text in place of the checksum. run_file runs the file and records it, in one transaction.
#
# run_files runs each file in /sql that the database has no record of. A Job runs again whenever its pod changes, and a
# seed must not. /sql/.index has a line for each file, in their order: NAME CHECKSUM. Neither has a quote.
# /sql/.in-parts names the files that commit before their end. Their start is recorded, so that no retry repeats a part.

run_files() {
  while read -r name checksum; do
    recorded=$(recorded_checksum < /dev/null)
    case $recorded in
      "$checksum") echo "$name has run before." ;;
      "started $checksum")
        echo "$name failed in an earlier pod, whose log has the error. It is not one transaction, so a part may have stayed." >&2
        echo "Undo that part, or make the file skip it. The file runs again when its text changes, even in a comment." >&2
        exit 1
        ;;
      '' | 'started '*)
        echo "Running $name."
        if grep -sqxF "$name" /sql/.in-parts; then record "started $checksum" < /dev/null; fi
        run_file < /dev/null
        ;;
      *)
        echo "$name has changed since it ran. Undo that change, and add a new file. To run it again, rename it." >&2
        exit 1
        ;;
    esac
  done < /sql/.index
}
