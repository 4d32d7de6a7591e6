#!/bin/sh
# Restores a file of backup.sh into an empty database. It may run again: it does nothing once the file is restored.
#
# Variables: FILE, FOLDER, and those of libpq.

set -eu
PGPASSWORD=$(printf %s "$PGPASSWORD" | tr -d '\r')

#include ../shared/require-backup.sh
if [ "$(gzip -dc "$FOLDER/$FILE" | tail -n 5 | grep -c 'database cluster dump complete')" != 1 ]; then
  echo "$FILE is not whole." >&2
  exit 1
fi

echo "Waiting for $PGHOST."
until pg_isready -q; do sleep 2; done

# In a variable, because psql takes an argument such as a=b for a connection string.
sql() { database=$1; shift; PGDATABASE=$database psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@"; }
#include tables.sh
restored="restored from $FILE"
if [ "$(sql postgres -c "SELECT shobj_description(oid, 'pg_database') FROM pg_database WHERE datname = 'postgres'")" = "$restored" ]; then
  echo "$FILE is restored already."
  exit 0
fi
sql postgres -c "SELECT datname FROM pg_database WHERE datallowconn AND datname <> 'template1'" | while IFS= read -r name; do
  if [ "$(sql "$name" -c "$tables")" != 0 ]; then
    echo "The database $name of $PGHOST has data. Restore $FILE to a new database: under another name, whose claims are empty." >&2
    exit 1
  fi
done

echo "Restoring $FILE."
# With this comment, accounts.sh creates no database or role until the end.
sql postgres -c "COMMENT ON DATABASE postgres IS 'restoring'"
applying="SELECT count(*) FROM pg_stat_activity WHERE application_name = 'accounts'"
until sleep 3 && [ "$(sql postgres -c "$applying")" = 0 ]; do :; done
# A declared owner that the dump lacks is a new declaration, as in roles.sql.
with_new_owner=$(sql postgres <<'SQL'
\set dumped `gzip -dc "$FOLDER/$FILE" | sed -n '/^.connect /q; /^CREATE ROLE /p'`
SELECT ARRAY(SELECT datname FROM pg_database WHERE pg_get_userbyid(datdba) <> 'postgres'
  AND strpos(:'dumped', format('CREATE ROLE %I;', pg_get_userbyid(datdba))) = 0);
SQL
)
# Drop the declared databases, which are empty: the dump creates them again.
echo "SELECT format('DROP DATABASE %I', datname) FROM pg_database WHERE datallowconn AND datname NOT IN ('postgres', 'template1') \gexec" | sql postgres
# Keep existing roles with their current passwords. The dump has all roles before its first \connect, and data only
# after it.
{
  sql postgres -c "SELECT format('%I', rolname) FROM pg_roles"
  echo
  gzip -dc "$FOLDER/$FILE"
} | awk '
  part == 0 { if ($0 == "") part = 1; else known[$0]; next }
  /^\\connect / { part = 2 }
  part == 1 && /^(CREATE|ALTER) ROLE / {
    for (role in known) if ($0 == "CREATE ROLE " role ";" || index($0, "ALTER ROLE " role " WITH ") == 1) next
  }
  { print }
' | sql postgres > /dev/null
sql postgres -v names="$with_new_owner" <<'SQL'
SELECT format('ALTER DATABASE %I SET cdk8s_stateful.owner = %L', datname, pg_get_userbyid(datdba))
FROM pg_database WHERE datname = ANY (:'names') AND NOT EXISTS (
  SELECT FROM pg_db_role_setting WHERE setdatabase = pg_database.oid AND setconfig::text ~ 'cdk8s_stateful.owner=') \gexec
SQL
# Record the end last, so that an interrupted restore does not count as complete.
echo "COMMENT ON DATABASE postgres IS :'restored'" | sql postgres -v restored="$restored"
echo "Restored $FILE."
