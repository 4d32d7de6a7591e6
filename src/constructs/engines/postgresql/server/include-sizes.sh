# Lets the data folder read the settings that follow the size of the claim: SIZES_FILE in paths.ts.
#
# Uses the variable PGDATA.

#include ../../../scripts/library/save.sh
line="include_if_exists '/etc/postgresql-configuration/sizes.conf'"
if ! grep -qxF "$line" "$PGDATA/postgresql.conf"; then
  settings=$(cat "$PGDATA/postgresql.conf"); printf '%s\n' "$settings" "$line" | save "$PGDATA/postgresql.conf"
fi
