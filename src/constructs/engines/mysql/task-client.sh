# The client of a backup, a restore or a verification, whose connection is in `options`.
#
# Values: client, exporter_account, local_user.

#include own-session.sh

# A Service leads each connection to another server of Galera, which has to have the writes of the one before.
run_client() {
  "$client" "${options[@]}" -NBr --binary-mode --max-allowed-packet=1G \
    "--init-command=$own_session /*M! , wsrep_sync_wait = 1 */" "$@"
}
query() { run_client <<< "$1"; }
#include restore-state.sh

# A query for all accounts but those of the server and of this library. One may be named like the user id.
users="SELECT CONCAT(QUOTE(user), '@', QUOTE(host)) FROM mysql.user WHERE CONCAT(user, '@', host)
  NOT IN ('$exporter_account', '$local_user@localhost', '$UID@localhost') AND user NOT IN ('root', 'mysql')"
if [ "$client" = mysql ]; then
  users="$users AND user NOT IN ('replication', 'mysql.infoschema', 'mysql.session', 'mysql.sys')"
else
  users="$users AND is_role = 'N' AND user <> 'mariadb.sys'"
fi
