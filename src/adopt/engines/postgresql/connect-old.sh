# Defines `ask`, which runs psql as the superuser in a pod of Bitnami's image.
# Values: port; password_variables, each of which may have the password, or its file in NAME_FILE.
for name in $password_variables; do
  PGPASSWORD=$(printenv "$name" || cat "$(printenv "${name}_FILE")" 2> /dev/null) && break
done
export PGPASSWORD PGHOST=127.0.0.1 PGPORT="$port" PGUSER=postgres
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@" < /dev/null; }
