# accept_parameters copies the lines of declared_file that PostgreSQL takes to accepted_file, which the server reads.
# With a wrong line in its configuration, it would not start again. A rejected parameter keeps its last accepted value
# as long as the pod exists, and rejection_file has the refusal. It also reports a parameter that ALTER SYSTEM overrides.
#
# Variables: PGDATA, and UNKNOWN_TO_PATRONI (optional names whose values Patroni would leave out).
# Values: declared_file, accepted_file, rejection_file.

#include ../../../scripts/library/refuse.sh

# objection_to NAME LINE prints the reason why PostgreSQL rejects the line, or nothing. `postgres -C` needs no data.
objection_to() {
  printf '%s\n' "$2" > "$accepted_file.trial"
  if answer=$(LC_ALL=C postgres -C "$1" -D "${accepted_file%/*}" --config-file="$accepted_file.trial" 2> "$accepted_file.log"); then
    # Only a start checks this: ReadControlFile in xlog.c.
    case $1 in min_wal_size | max_wal_size) [ "$answer" -ge 32 ] || echo "$1 is less than 32MB." ;; esac
    case " ${UNKNOWN_TO_PATRONI:-} " in *" $1 "*) echo "Patroni ignores $1, or this spelling of its value '$answer'." ;; esac
  else
    { grep -v postgresql.auto.conf "$accepted_file.log" || echo "$1"; } | sed -E '1!d; s/^.*(LOG|FATAL): +//; s/ in file .*//; s/$/./'
  fi
}

# Prints the first accepted parameter to which postgresql.auto.conf gives another value.
find_overridden() {
  awk '{ $0 = tolower($0) } FILENAME == ARGV[1] { declared[$1] = $0; next }
    $1 in declared && declared[$1] != $0 { print $1; exit }' "$accepted_file" "$PGDATA/postgresql.auto.conf"
}

accept_parameters() {
  reasons=
  touch "$accepted_file"
  while read -r assignment; do
    case $assignment in '' | '#'*) continue ;; esac
    parameter=${assignment%% *}
    reason=$(grep -qxF -e "$assignment" "$accepted_file" || objection_to "$parameter" "$assignment")
    if [ -z "$reason" ]; then printf '%s\n' "$assignment" || return; continue; fi
    reasons="${reasons:+$reasons }$reason"
    grep "^$parameter = " "$accepted_file" || true
  done < "$declared_file" > "$accepted_file.new"
  mv "$accepted_file.new" "$accepted_file"
  pod=$(uname -n)
  overridden=$(find_overridden 2> /dev/null) || true
  if [ -z "$reasons$overridden" ]; then rm -f "$rejection_file"; return; fi
  if [ -n "$reasons" ]; then refuse parameter-rejected; else refuse parameter-overridden; fi 2> "$rejection_file"
  # The server goes on, so this is not the reason of its next exit.
  clear_refusal
  # accounts.sh takes any output for a failure, so write to the log of the container directly.
  cat "$rejection_file" 2> /dev/null >> /proc/1/fd/2 || true
}
