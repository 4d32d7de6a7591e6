# Restores a dump with the official image. The script sets $remedy, the advice after a failure.
# Values: user, that of the official image.
as_server() { setpriv --reuid "$user" --regid "$user" --clear-groups "$@"; }
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 -U postgres -h /tmp "$@" < /dev/null; }
#include facts.sh

# restore FOLDER NAME OLD_FOLDER leaves a server running. It fails if settings or privileges differ.
restore() {
  [ -s "$2.sql" ] || fail "There is no $2.sql. $remedy"
  install -d -m 700 -o "$user" -g "$user" "$1"
  # shellcheck disable=SC2046 # The file has one option in each line.
  as_server initdb -D "$1" -U postgres --auth=trust --data-checksums $(cat "$2.initdb") > /dev/null
  cat "$2.conf" >> "$1/postgresql.conf"
  if [ -e "$3/postgresql.auto.conf" ]; then cat "$3/postgresql.auto.conf" > "$1/postgresql.auto.conf"; fi
  as_server pg_ctl start -D "$1" -w -s -l /tmp/log -o '-c listen_addresses= -c unix_socket_directories=/tmp' \
    -o '-c port=5432 -c synchronous_standby_names= -c archive_mode=off -c ssl=off' ||
    { cat /tmp/log >&2; fail "The new server does not start with the settings of ALTER SYSTEM. $remedy"; }
  sed '0,/^CREATE ROLE postgres;$/{//d}' "$2.sql" |
    psql -X -q -v ON_ERROR_STOP=1 -U postgres -h /tmp -d postgres > /dev/null ||
    fail "The new server cannot restore the dump. $remedy"
  in_each -f "$2.public" > /dev/null
  describe > /tmp/facts
  LC_ALL=C sort "$2.facts" > /tmp/recorded
  LC_ALL=C sort /tmp/facts | diff /tmp/recorded - || fail "The settings or privileges above differ. $remedy"
}
cd /tmp
