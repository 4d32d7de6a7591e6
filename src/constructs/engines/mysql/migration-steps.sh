# Needs $client, and the variables of `connect`: MYSQL_HOST, MYSQL_USER, MYSQL_PASSWORD and MYSQL_DATABASE. Creates the
# record of the files, and defines what run_files needs, which sets $name and $checksum.

set -eu
#include ../../toolkit/logins/run-files.sh
#include own-session.sh
if [ "$client" = mysql ]; then verify=--ssl-mode=VERIFY_IDENTITY; else verify=--ssl-verify-server-cert; fi

sql() {
  if [ -n "${MYSQL_CA_FILE:-}" ]; then set -- "--ssl-ca=$MYSQL_CA_FILE" "$verify" "$@"; fi
  MYSQL_PWD=$MYSQL_PASSWORD "$client" "--host=$MYSQL_HOST" "--user=$MYSQL_USER" "--database=$MYSQL_DATABASE" \
    --default-character-set=utf8mb4 --connect-timeout=10 --batch --skip-column-names --binary-mode "$@"
}

recorded_checksum() { sql -e "SELECT checksum FROM cdk8s_stateful_migrations WHERE name = '$name'"; }
record() { sql -e "REPLACE INTO cdk8s_stateful_migrations (name, checksum) VALUES ('$name', '$1'); COMMIT"; }

# An open comment at the end of the file would swallow the commit without an error, so the last statement confirms it.
run_file() {
  ending="REPLACE INTO cdk8s_stateful_migrations (name, checksum) VALUES ('$name', '$checksum'); COMMIT; SELECT '$checksum';"
  last=$({ cat "/sql/$name" && printf '\n;\n%s\n' "$ending"; } | sql "--init-command=$own_session, autocommit = 0" | tail -n 1)
  if [ "$last" != "$checksum" ]; then echo "$name did not run to its end." >&2; return 1; fi
}

sql -e 'CREATE TABLE IF NOT EXISTS cdk8s_stateful_migrations (name varchar(200) CHARACTER SET ascii COLLATE ascii_bin PRIMARY KEY,
  checksum varchar(64) NOT NULL, applied_at datetime NOT NULL DEFAULT CURRENT_TIMESTAMP)'
