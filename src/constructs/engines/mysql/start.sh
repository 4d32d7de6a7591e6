#!/bin/bash
# Starts a server, with member.sh in the background. While it is the primary, it applies the accounts.
#
# Variables: POD_NAME, PASSWORD, REPLICATION_PASSWORD, CERTIFICATES with encryption, and METRICS with an exporter.
# Values: exporter_account, replicas_file, sizes (options that the arguments override). Arguments: settings of the server.

set -eu
umask 077
#include ../../toolkit/tls/watch-certificates.sh
#include ../../toolkit/logins/accounts.sh
#include ../../toolkit/server/supervise.sh
#include ../../scripts/library/refuse.sh
#include ../../toolkit/server/watch-volume.sh
#include other-data.sh
#include passwords.sh
#include system-user.sh
here=$(dirname "$0")
data=/var/lib/mysql/data
# A member whose clone has failed asks for binary logs instead, ten times and by default a minute apart, even if they are
# purged. Meanwhile it votes, and holds all writes of the group in memory. It should leave soon, and join again.
set -- --loose-group-replication-recovery-reconnect-interval=1 "$@"
set -- --no-defaults --socket=/var/run/mysqld/mysqld.sock "--server-id=$((${POD_NAME##*-} + 1))" $sizes "$@"

# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 143' TERM

# Bitnami's image uses the same directory. Its data lack the plugin, so the server would upgrade them and never be ready.
# The table of plugins is in mysql.ibd. The name of a built-in account shows that this file is not encrypted.
lacks_group_plugin() {
  [[ $* != *group_replication.so* ]] && grep -qsaF mysql.infoschema "$data/mysql.ibd" &&
    ! grep -qaF group_replication.so "$data/mysql.ibd"
}
if [ ! -e "$data/mysql.ibd" ] && ! any_exists "$data"/*'#clone'* || lacks_group_plugin "$@"; then
  refuse_other_data "$data"
fi

if [ ! -d "$data" ]; then
  for_replication=$(admin_password replication-password)
  if [ "${#for_replication}" -gt 32 ]; then
    echo "The replication-password has ${#for_replication} characters, and a group takes 32 at most: no server" \
      'could join. Write a shorter one into the Secret, and delete this pod.' >&2
    exit 1
  fi
  rm -rf "$data.new"
  mysqld "$@" "--datadir=$data.new" --initialize-insecure
  # Each server creates these accounts itself, without logging them. mysql@localhost logs in at the socket, without a
  # password.
  cat > /tmp/accounts.sql << END
SET SQL_LOG_BIN = OFF;
INSTALL PLUGIN auth_socket SONAME 'auth_socket.so';
INSTALL PLUGIN clone SONAME 'mysql_clone.so';
INSTALL PLUGIN group_replication SONAME 'group_replication.so';
CREATE USER mysql@localhost IDENTIFIED WITH auth_socket;
GRANT ALL ON *.* TO mysql@localhost WITH GRANT OPTION;
DROP USER root@localhost;
CREATE USER root@'%' IDENTIFIED BY $(quoted "$(admin_password password)");
GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
CREATE USER replication@'%' IDENTIFIED BY $(quoted "$for_replication");
GRANT PROCESS, REPLICATION CLIENT, REPLICATION SLAVE ON *.* TO replication@'%';
GRANT CONNECTION_ADMIN, BACKUP_ADMIN, GROUP_REPLICATION_STREAM ON *.* TO replication@'%';
GRANT SELECT ON performance_schema.* TO replication@'%';
SHUTDOWN;
END
  mysqld "$@" "--datadir=$data.new" --skip-networking --init-file=/tmp/accounts.sql
  rm /tmp/accounts.sql
  sync -f "$data.new"
  mv "$data.new" "$data"
fi

if [ "$system_user" != mysql ]; then
  { echo 'SET sql_log_bin = OFF;'; administrator_sql auth_socket; echo 'SET sql_log_bin = ON;'; } > /tmp/init.sql
  for option; do
    case $option in --init[-_]file=*) cat "${option#*=}" >> /tmp/init.sql ;; esac
  done
  set -- "$@" --init-file=/tmp/init.sql
fi

is_read_only() { timeout 30 mysql -NBe 'SELECT @@super_read_only' 2> /dev/null; }
create_exporter() {
  if [ -z "${METRICS:-}" ]; then return; fi
  mysql -e "CREATE USER IF NOT EXISTS $exporter_account IDENTIFIED WITH auth_socket;
    GRANT REPLICATION CLIENT ON *.* TO $exporter_account;
    GRANT SELECT ON performance_schema.replication_group_members TO $exporter_account"
}
# Each new primary applies the accounts: the one before may have missed a change.
apply() {
  read_only=$(is_read_only) || return
  [ "$read_only" = 1 ] || { create_exporter && bash "$here/databases.sh" mysql replication; }
}

watch_certificates mysql -e 'ALTER INSTANCE RELOAD TLS'
watch_volume /var/lib/mysql mysqld
bash "$here/member.sh" &
{
  until mysql -e '' 2> /dev/null; do sleep 1; done
  watch_accounts is_read_only apply
} &
supervise mysqld "$@" "--datadir=$data" --super-read-only=ON
