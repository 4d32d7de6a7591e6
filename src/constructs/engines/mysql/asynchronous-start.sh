#!/bin/bash
# Starts ordinal 0 as the primary, and any other as its replica. A folder that has data is used as it is, whatever has
# created it. The image of MySQL 5.7 has bash 4.2, and a `sync` without options.
#
# Variables: MYSQL_HOME, POD_NAME, DATABASE (prefix of pod names), SERVICE, DATA (the data folder), PASSWORD, METRICS
# with an exporter, and optionally CERTIFICATES and LOG_BYTES. Values: replication_user, local_user, log_table, and those of `Dialect` in
# dialects.ts. Arguments: options of the server.

set -eo pipefail
#include ../../toolkit/logins/accounts.sh
#include ../../toolkit/server/supervise.sh
#include ../../scripts/library/refuse.sh
#include ../../toolkit/server/watch-volume.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../../toolkit/tls/watch-certificates.sh
#include other-data.sh
#include passwords.sh
#include own-session.sh
#include asynchronous-logs.sh
here=$(dirname "$0") ordinal=${POD_NAME##*-} new=$DATA.new binary_log=mysql-bin

# Scripts and probes log in at the socket with an account of their own, so they work whatever the password of root is.
# Each start gives it a new password. Its end satisfies password policies.
install -d -m 700 /tmp/local
rm -f /tmp/local/{donor,waits,witness}
secret=$(head -c 18 /dev/urandom | base64)aA1-
printf '[client]\nuser=%s\npassword=%s\nsocket=/run/mysqld/mysqld.sock\n' "$local_user" "$secret" > /tmp/local/my.cnf
account="'$local_user'@localhost"
printf '%s;\n' 'SET sql_log_bin = OFF' {'CREATE USER IF NOT EXISTS',"ALTER USER"}" $account IDENTIFIED BY '$secret'" \
  "GRANT ALL ON *.* TO $account WITH GRANT OPTION" 'SET sql_log_bin = ON' > /tmp/local/init.sql
for option; do
  case ${option//-/_} in
    # These options have to be the same when the folder is created.
    __lower_case_table_names=* | __innodb_page_size=*) layout+=("$option") ;;
    __log_bin=*) binary_log=${option##*[=/]} ;;
    __init_file=*) cat "${option#*=}" >> /tmp/local/init.sql ;;
  esac
done

# With --no-defaults, MySQL would also ignore what was set with SET PERSIST.
# A replica skips transactions with its own id, and servers that were set up by hand usually have small ones.
set -- "--defaults-file=$MYSQL_HOME/my.cnf" "$@" --socket=/run/mysqld/mysqld.sock "--server-id=$((1000 + ordinal))"
# Scheduled events would run a second time on a replica. After a power cut, its relay log may end in zeros.
if [ "$ordinal" != 0 ]; then set -- "$@" --read-only=ON --event-scheduler=OFF --relay-log-recovery=ON; fi
if [ "$client" = mysql ] && [ -n "$METRICS" ]; then set -- "$@" --plugin-load-add=auth_socket.so; fi

# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 143' TERM

print_data() {
  if [ "$ordinal" != 0 ]; then bash "$here/replica.sh" copy; return; fi
  echo "SET sql_mode = ''; CREATE USER root@'%' IDENTIFIED BY $(quoted "$(admin_password password)");
    GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
    DROP USER IF EXISTS root@localhost, root@'127.0.0.1', root@'::1', root@'$HOSTNAME';"
}

# begin_history FOLDER: a server numbers its next log after the highest that it finds. With the time as that number, no
# replica of an earlier history finds its position in this one, or seems newer. It has nine digits until 2052.
begin_history() {
  highest_log=$1/$binary_log.$(($(date +%s) - 1600000000))
  touch "$highest_log"
}
remove_placeholder() { if [ -n "$highest_log" ] && [ ! -s "$highest_log" ]; then rm -f "$highest_log"; fi; }

# build_data PRINT OPTION... creates the folder `new` from the statements of the function PRINT.
build_data() {
  print=$1
  shift
  rm -rf "$new"
  mkdir -p "$new"
  "$install" --no-defaults "--datadir=$new" $install_options "${layout[@]}" > /dev/null
  begin_history "$new"
  "$server" "$@" "--datadir=$new" --skip-networking --socket=/tmp/setup.sock --max-allowed-packet=1G & setup_pid=$!
  setup() { "$client" --socket=/tmp/setup.sock --binary-mode --max-allowed-packet=1G "$@"; }
  until setup -e '' 2> /dev/null; do kill -0 "$setup_pid"; sleep 0.5; done
  # In the background, so that SIGTERM ends a replica that waits for its primary.
  ({ echo "$own_session, sql_log_bin = OFF;"; "$print"; } | setup) & wait "$!"
  kill "$setup_pid"
  wait "$setup_pid"
  remove_placeholder
  sync -f "$new" 2> /dev/null || sync
}

# A replica that needs a purged log keeps its data until the new copy is whole. After a failure, it starts with them.
print_new_copy() { bash "$here/replica.sh" copy_again $position; }
if position=$(cat "$DATA/outdated" 2> /dev/null); then
  rm "$DATA/outdated"
  build_data print_new_copy "$@"
  mv -T "$DATA" "$DATA.outdated"
fi
if [ -d "$DATA.outdated" ]; then
  if [ ! -d "$DATA" ]; then mv -T "$new" "$DATA"; fi
  rm -rf "$DATA.outdated"
fi

if [ ! -d "$DATA/mysql" ]; then
  refuse_other_data "$DATA"
  build_data print_data "$@"
  if [ "$ordinal" = 0 ]; then echo new > "$new/closed"; sync "$new/closed"; fi
  # Fails if the folder has other files.
  mv -T "$new" "$DATA"
fi

if [ "$ordinal" = 0 ] && [ -e "$here/primary.sh" ]; then
  . "$here/primary.sh"
else
  if grep -qsx new "$DATA/closed"; then may_found; fi
  if [ -e "$DATA/has-replicas" ]; then begin_history "$DATA"; fi
  rm -f "$DATA"/closed* "$DATA/has-replicas"
fi

apply() {
  if [ "$ordinal" != 0 ]; then bash "$here/replica.sh" follow; return; fi
  if [ -e "$here/replica.sh" ]; then bash "$here/replica.sh" admit || return; fi
  bash "$here/databases.sh" "$client" "$replication_user"
}
if [ "$client" = mysql ]; then reload='ALTER INSTANCE RELOAD TLS'; else reload='FLUSH LOCAL SSL'; fi
{
  export MYSQL_HOME=/tmp/local
  watch_certificates "$client" -e "$reload"
  until "$client" -e '' 2> /dev/null; do sleep 1; done
  rm -f /tmp/local/waits
  remove_placeholder
  # If the platform chooses the id, the exporter has the system user of the server.
  if [ "$METRICS" = same-user ]; then create_exporter=${create_exporter//nobody/\`$(id -un)\`}; fi
  if [ -n "$METRICS" ]; then "$client" -e "SET sql_log_bin = OFF; $create_exporter" || true; fi
  watch_logs &
  watch_accounts true apply
} &
watch_volume "$DATA"
supervise "$server" "$@" "--datadir=$DATA" --init-file=/tmp/local/init.sql
