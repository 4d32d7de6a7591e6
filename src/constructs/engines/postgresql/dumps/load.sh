# is_whole and load_backup, for a restore and a verification. They need `query` of tables.sh.
# Also uses the variables FILE and FOLDER.

is_whole() {
  ending=$({ gzip -dc "$FOLDER/$FILE" || seq 5; } | tail -n 5)
  case $ending in *'database cluster dump complete'*) ;; *) return 1 ;; esac
}

#include lock-logins.sh

# The dump has all roles before its first \connect, and data only after it. Those of the servers keep their passwords.
# sh has no pipefail, so a last query shows that all of the file has arrived.
load_backup() {
  roles=$(query -d postgres -c "SELECT format('%I', rolname) FROM pg_roles")
  ending=$({
    printf '%s\n\n' "$roles"
    gzip -dc "$FOLDER/$FILE" && echo "SELECT 'all is loaded';"
  } | lock_logins=$lock_logins LC_ALL=C awk '
    part == 0 { if ($0 == "") part = 1; else known["CREATE ROLE " $0 ";"]; next }
    part == 1 && /^\\connect / { part = 2; print ENVIRON["lock_logins"] }
    part == 1 && $0 in known { next }
    part == 1 && /^ALTER ROLE (postgres|replicator|exporter|backup) WITH / && ("CREATE ROLE " $3 ";") in known { next }
    { print }
  ' | query -d postgres | tail -n 1)
  [ "$ending" = 'all is loaded' ]
}
