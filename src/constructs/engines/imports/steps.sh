# The order of an import. It may run again at any time. The engine defines `restore_state`, `finish_attempt` and
# `open_logins` of toolkit/dumps/restore-steps.sh, and:
#
#   list_dumped       prints the databases in FILE that have tables, and fails unless it is a complete dump
#   begin_import      makes the state `unfinished`, deletes what an earlier attempt has left, and shuts clients out
#   check_database    prints a line for each obstacle to the next step, and leaves nothing in the server
#   import_database   loads $source_database into $database, for $owner
#   count_imported    prints the number of tables in $database
#   abandon_import    deletes the data, and makes the state `empty`, unless another attempt has begun since
#
# The steps for one database share the folder $work.
#
# Variables: NAME, INITIAL_DATA (`dump` or `server`), those of file.sh or url.sh, for a server STORAGE in MiB, and TARGETS,
# with these lines and tabs between their fields:
#
#   database   NAME  OWNER  [SOURCE]    either all or none have a SOURCE
#   extension  DATABASE  NAME
#   locale     DATABASE  libc|icu  NAME

set -euo pipefail
trap 'exit 143' TERM
#include ../../scripts/library/refuse.sh
#include ../../toolkit/dumps/exit-if-restored.sh
#include file.sh
#include url.sh
export NOTES=/dev/null

targets() { sed -n "s/^$1\t//p" <<< "$TARGETS"; }
new_password() { od -An -N 16 -tx1 /dev/urandom | tr -d ' \n'; }

# pair_databases SOURCES prints DATABASE OWNER SOURCE for each import. A server has more databases than its URL names.
pair_databases() {
  targets database | SOURCES=$1 awk -F '\t' -v OFS='\t' '
    BEGIN { count = split(ENVIRON["SOURCES"], sources, "\n"); for (each in sources) is_known[sources[each]] = 1 }
    { names[NR] = $1; owners[NR] = $2; chosen[NR] = $3 }
    END {
      for (row = 1; row <= NR; row++) {
        source = chosen[row]
        if (NR == 1 && count == 1 && (source == "" || sources[1] == "(unnamed)")) source = sources[1]
        if (source == "" && (count == 0 || is_known[names[row]])) source = names[row]
        if (source == "") continue
        if (ENVIRON["INITIAL_DATA"] == "dump" && !is_known[source]) exit 1
        print names[row], owners[row], source
        paired++
      }
      exit chosen[1] == "" && paired < count
    }'
}

# warn_of_size MIB. It is no obstacle, because a copy lacks the free space within the files of its source.
warn_of_size() {
  if [ "$1" -le "$STORAGE" ]; then return 0; fi
  echo "WARNING: $source_database has $1 MiB at the source, and the storage of $NAME is $STORAGE MiB." >&2
}

find_obstacles() {
  echo "Checking $source_database of $FILE."
  check_database > "$work/obstacles"
  while IFS= read -r obstacle; do echo "$source_database: $obstacle"; done < "$work/obstacles" >> "$scratch/obstacles"
}

exit_if_obstacles() {
  if [ ! -s "$scratch/obstacles" ]; then return 0; fi
  sed 's/^/Obstacle in /' "$scratch/obstacles"
  count=$(wc -l < "$scratch/obstacles") reason=$(head -n 1 "$scratch/obstacles" | cut -c 1-500)
  abandon_import
  refuse import-obstacles
  exit 1
}

import_tables() {
  echo "Importing $source_database of $FILE into $database, for its owner $owner. Roles and grants are left out."
  import_database
  count=$(count_imported)
  if [ "$count" = 0 ]; then echo "ERROR: $source_database has no tables that the import can read."; return 1; fi
  echo "$database has $count tables."
}

fail_import() {
  reason=$(grep -a -m 1 -E 'ERROR|[Ee]rror:|Failed:' "$work/log" || tail -n 1 "$work/log")
  reason=${reason:0:500}
  abandon_import
  refuse import-failed
  exit 1
}

# for_pairs STEP ends the Job if that fails for a database.
for_pairs() {
  local number=0
  while IFS=$'\t' read -r database owner source_database; do
    work=$scratch/$((++number))
    NOTES=$work/notes
    mkdir -p "$work"
    # In the background, because `set -e` has no effect before `||`.
    { "$1" < /dev/null 2>&1 | tee "$work/log"; } &
    wait "$!" || fail_import
  done <<< "$pairs"
}

# import_data SCHEME... gets those that a URL may have.
import_data() {
  exit_if_restored
  if [ "$INITIAL_DATA" = server ]; then read_url "$@"; sources=$url_database; else read_dump; fi
  if ! pairs=$(pair_databases "$sources"); then
    found=${sources//$'\n'/, } declared=$(targets database | cut -f 1,3 | sed 's/\t/ from /' | paste -sd ,)
    refuse import-databases-differ
    exit 1
  fi
  if [ "$state" = unfinished ]; then echo 'An earlier attempt was interrupted. Beginning again.'; fi
  begin_import
  scratch=$(mktemp -d)
  for_pairs find_obstacles
  exit_if_obstacles
  for_pairs import_tables
  finish_attempt
  state=$(restore_state)
  if [ "$state" != "restored $FILE" ]; then
    echo 'Another Job fills this database, too. Delete the older one.' >&2
    exit 1
  fi
  open_logins
  echo "Imported $FILE."
}
