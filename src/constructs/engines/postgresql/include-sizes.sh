# include_sizes lets the data folder read the settings that follow the size of the claim: SIZES_FILE in paths.ts.

include_sizes() {
  line="include_if_exists '/etc/postgresql-configuration/sizes.conf'"
  grep -qxF "$line" "$PGDATA/postgresql.conf" || printf '\n%s\n' "$line" >> "$PGDATA/postgresql.conf"
}
