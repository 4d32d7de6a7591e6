# The steps of toolkit/dumps/restore-steps.sh. It ends when the primary answers.
#
# Variables: NAME, FILE, FOLDER, and those of libpq.

#include attempt.sh
#include load.sh
#include ../../../toolkit/dumps/restore-steps.sh
# An index is sorted in temporary files. Only a superuser may set this.
PGOPTIONS="$PGOPTIONS -c temp_file_limit=-1"

# A declared owner that the dump lacks is a new declaration, as in roles.sql.
list_new_owners() {
  query -d postgres <<'SQL'
\set dumped `gzip -dc "$FOLDER/$FILE" 2> /dev/null | sed -n '/^.connect /q; /^CREATE ROLE /p'`
SELECT ARRAY(SELECT datname FROM pg_database WHERE pg_get_userbyid(datdba) <> 'postgres'
  AND strpos(:'dumped', format('CREATE ROLE %I;', pg_get_userbyid(datdba))) = 0);
SQL
}
