# check_database of postgresql.sh. It asks a server what its user cannot read, and loads the schema as a trial.
#
# Uses the variables INITIAL_DATA, database, source_database and work, and the functions as_owner, at_source,
# create_role, declared_extensions, drop_importer, in_database, prepare_database, query and warn_of_size.

describe_errors=$(cat << 'AWK'
#include postgresql-errors.awk
AWK
)

# Sets `can_try` to false if the programs of this image cannot read the source.
inspect_server() {
  found=$(at_source query -c "SELECT current_setting('server_version_num')::int / 10000,
    pg_database_size(current_database()) / 1048576")
  warn_of_size "${found#*|}"
  own=$(pg_dump --version | sed -E 's/[^0-9]*([0-9]+).*/\1/')
  if [ "${found%|*}" -gt "$own" ]; then
    echo "The source has PostgreSQL ${found%|*}, which pg_dump $own cannot read. Give the database that version."
    can_try=false
  fi
  at_source query -F $'\t' -v excluded="${EXCLUDED_SCHEMAS:-}" > "$work/unreadable" << 'SQL'
#include postgresql-unreadable.sql
SQL
}

# The table of an extension that is left out need not be read.
report_unreadable() {
  while IFS=$'\t' read -r name extension kind reason; do
    if [ "$extension" = - ] || grep -qsxF "$extension|usable" "$work/extensions"; then
      echo "$name: the user of the URL $reason"
    elif [ "$kind" != S ]; then
      echo "Left out: the rows of $name, whose extension is left out" >&2
    fi
  done < "$work/unreadable"
}

# Writes the file `extensions`. One is usable if it exists by now, or if the owner may create it.
list_extensions() {
  in_database -v declared="$(declared_extensions)" << 'SQL'
SELECT format('The extension %s is declared, and the image of the servers lacks it. Remove it, or name another image.', name)
FROM unnest(string_to_array(:'declared', chr(10))) AS name WHERE name NOT IN (SELECT name FROM pg_available_extensions);
SQL
  in_database > "$work/extensions" << 'SQL'
SELECT name, CASE WHEN installed_version IS NOT NULL OR trusted OR NOT superuser THEN 'usable' ELSE 'privileged' END
FROM pg_available_extensions JOIN pg_available_extension_versions USING (name) WHERE version = default_version;
SQL
}

try_as_owner() { { as_owner -v ON_ERROR_STOP=0 -v ON_ERROR_ROLLBACK=on -v VERBOSITY=terse --echo-errors; } 2>&1; }

# A policy needs its roles, and its error names only one of them. The transaction is never committed.
try_policies() {
  while true; do
    errors=$({ echo 'BEGIN;'; cat "$work/policies"; } | try_as_owner)
    roles=$(sed -n 's/^psql:[^ ]* ERROR:  role "\(.*\)" does not exist$/\1/p' <<< "$errors" | sort -u)
    if [ -z "$roles" ]; then echo "$errors"; return 0; fi
    while IFS= read -r role; do
      create_role "$role"
      echo "A policy names the role $role, which is created without a login." >&2
    done <<< "$roles"
  done
}

try_schema() {
  prepare_database
  list_extensions
  IS_TRIAL=yes print_sql "$source_database" > "$work/schema"
  try_as_owner < "$work/schema" > "$work/errors" || { cat "$work/errors" >&2; return 1; }
  try_policies >> "$work/errors"
  UNREADABLE=$work/unreadable awk "$describe_errors" "$work/errors"
  in_database -c 'SELECT unnest(extconfig)::regclass FROM pg_extension' > "$work/extension-tables"
  query -d postgres -v name="$database" <<< 'DROP DATABASE :"name" (FORCE)'
  drop_importer
}

check_database() {
  touch "$work/unreadable" "$work/policies" "$work/settings" "$work/setting-names"
  can_try=true
  if ! query -d postgres -c '\restrict key' 2> /dev/null; then
    image=postgres:$(query -d postgres -c "SELECT current_setting('server_version_num')::int / 10000")
    echo "$(psql --version) cannot keep a dump from running commands. Write image: '$image' in the options of initialData."
    can_try=false
  fi
  if [ -n "${EXCLUDED_SCHEMAS:-}" ]; then echo "Left out: the schemas ${EXCLUDED_SCHEMAS//$'\n'/, }" >&2; fi
  if [ "$INITIAL_DATA" = server ]; then inspect_server; fi
  if "$can_try"; then try_schema; fi
  report_unreadable
}
