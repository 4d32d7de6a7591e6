# Runs `ask` in each database. In PGDATABASE, no name is taken for a connection string.
in_each() {
  databases=$(ask -d postgres -c 'SELECT datname FROM pg_database WHERE datallowconn ORDER BY datname') || exit 1
  printf '%s\n' "$databases" | while IFS= read -r database; do PGDATABASE=$database ask "$@" || exit 1; done
}
