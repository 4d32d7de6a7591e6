# Functions that reach another server of an asynchronous set as root.
#
# Variables: PASSWORD. Values: client, dump. Needs passwords.sh.
# Also uses the function admin_password.

#include own-session.sh
remote_options=(--no-defaults -u root)
# The certificate may have other names only.
if [ -e /certificates ] && [ "$client" = mysql ]; then remote_options+=(--ssl-mode=REQUIRED); fi
if [ -e /certificates ] && [ "$client" != mysql ]; then remote_options+=(--ssl --skip-ssl-verify-server-cert); fi

# remote_sql HOST OPTION...
remote_sql() {
  MYSQL_PWD=$(admin_password password) timeout 60 "$client" "${remote_options[@]}" --connect-timeout=3 \
    -h "$@"
}

# remote_dump HOST OPTION...
remote_dump() {
  if [[ $client = mysql && $("$dump" --no-defaults --help) = *--init-command* ]]; then
    set -- "$@" "--init-command=$own_session"
  fi
  MYSQL_PWD=$(admin_password password) "$dump" "${remote_options[@]}" -h "$@" --all-databases \
    --single-transaction --routines --events --hex-blob --max-allowed-packet=1G
}
