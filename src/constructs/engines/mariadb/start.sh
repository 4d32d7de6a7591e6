#!/bin/bash
# Starts a server. If another server runs, it joins that one. Otherwise the servers compare their last transactions, and
# the one with the most recent data starts first, as an administrator would do after a crash of all servers. When the
# server is ready, it applies the accounts.
#
# Variables: POD_NAME, PASSWORD, METRICS with an exporter, CERTIFICATES with encryption, and those of
# allowlist.sh and encryption.sh.
# Arguments: settings of the server. Values: replicas_file, create_exporter.

set -eu
umask 077
#include ../../toolkit/tls/watch-certificates.sh
#include ../../toolkit/logins/accounts.sh
#include ../../toolkit/server/supervise.sh
#include ../mysql/passwords.sh
#include ../mysql/system-user.sh
#include ../mysql/members.sh
#include ../../scripts/library/refuse.sh
#include ../../toolkit/server/watch-volume.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../mysql/other-data.sh
data=/var/lib/mysql/data
# A state transfer empties the directory, so the marker files of a member count as its data.
any_exists "$data"/{mysql,sst_in_progress,grastate.dat} /var/lib/mysql/{copying,guarded} || refuse_other_data "$data"
replicas=$(cat "$replicas_file")
#include allowlist.sh
hosts=$(hosts)

# The allowlist applies with certificates, too: a set of the same name in another namespace may have the same authority.
has_allowlist=yes
for setting; do case $setting in wsrep[-_]allowlist=*) has_allowlist=no ;; esac; done

node_address=$POD_IP listen=TCP-LISTEN provider_options=
if [[ $POD_IP = *:* ]]; then
  node_address="[$POD_IP]" listen=TCP6-LISTEN provider_options='gmcast.listen_addr=tcp://[::]:4567;'
fi
set -- wsrep_provider_options= "$@"

# A donor applies the DDL of other servers while mariadb-backup copies its files, so that the joiner silently lacks
# changes of views. With this mode, the DDL waits or the copy fails. Releases without the mode pause the donor.
# https://github.com/MariaDB/server/pull/2177
donor_mode=$(mariadbd --no-defaults --datadir=/tmp --help --verbose 2>&1 | grep -om 1 BF_ABORT_MARIABACKUP) || true

# The settings go into a file, because mariadb-backup, which copies the data to a new server, refuses some as arguments.
write_settings() {
  echo '[mariadbd]'
  if [ -n "$donor_mode" ]; then echo "wsrep_mode=$donor_mode"; fi
  for setting in "datadir=$data" "socket=/run/mysqld/mysqld.sock" "wsrep_node_name=$POD_NAME" \
    "wsrep_node_address=$node_address" "wsrep_cluster_address=gcomm://$(echo $hosts | tr ' ' ,)" "$@"; do
    case ${setting//-/_} in
      wsrep_provider_options=*gmcast.listen_addr*) setting="wsrep_provider_options=${provider_options#gmcast*;}${setting#*=}" ;;
      wsrep_provider_options=*) setting="wsrep_provider_options=$provider_options${setting#*=}" ;;
      # Only a list of names can take another one, and not `ALL` or a number.
      wsrep_mode=*_*) setting="$setting${donor_mode:+,$donor_mode}" ;;
      wsrep_sst_auth=mysql:) setting="wsrep_sst_auth=$system_user:" ;;
    esac
    value=$(printf %s "${setting#*=}" | sed -z 's/[\\"]/\\&/g; s/\n/\\n/g')
    printf '%s="%s"\n' "${setting%%=*}" "$value"
  done
  if [ -e /certificates ]; then printf '[sst]\n%s\n' "$transfers"; fi
}
# State transfers use the server's certificate, too. encrypt=4 accepts any name from the same authority.
transfers=encrypt=4
write_settings "$@" > /tmp/server.cnf

# Recover the position of this server: the UUID of its cluster, and its last sequence number.
if [ -e "$data/sst_in_progress" ] || [ -e /var/lib/mysql/copying ]; then
  echo 'The copy of another server was cut short: it is made anew.'
  rm -rf "$data"
  rm -f /var/lib/mysql/copying
fi
position=
seqno=-1
if [ -d "$data/mysql" ]; then
  mariadbd --defaults-extra-file=/tmp/server.cnf --wsrep-recover --skip-networking --log-error=/tmp/recovery.err || true
  position=$(sed -n 's/.*Recovered position: *//p' /tmp/recovery.err | tail -n 1)
  if [ -z "$position" ]; then cat /tmp/recovery.err >&2; exit 1; fi
  # Data without a position still count for more than none.
  seqno=$((${position##*:} < 0 ? 0 : ${position##*:}))
fi
echo "$POD_NAME $seqno" > /tmp/position

# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 143' TERM

# Sends the position while this server waits, and later nothing. It sends other facts only on request.
: > /tmp/id
echo "$POD_NAME -" > /tmp/history
#include encryption.sh
echo 'read -r request; case $request in id | history | encryption) cat "/tmp/$request" ;; *) cat /tmp/position ;; esac' > /tmp/answer
socat -T 5 "$listen:4569,fork,reuseaddr" SYSTEM:'sh /tmp/answer' &

# The others admit this server by the address of its name, and DNS may have cached that of the previous pod.
while [ "$replicas" -gt 1 ] && ! timeout 5 getent ahosts "$POD_NAME.$SERVICE" | grep -qwF "$POD_IP"; do
  echo "Waiting until $POD_NAME.$SERVICE leads to $POD_IP."
  sleep 2
done

#include peers.sh
#include ../../scripts/library/has-waited.sh
override=/var/lib/mysql/first container=mariadb
first='' round=0
while [ -z "$first" ]; do
  survey_peers
  if [ -n "$running" ] && has_diverged; then
    refuse other-history
  elif [ -n "$running" ]; then
    echo "$running runs: this server joins it."
    first=no
  elif [ -z "$silent" ] && [ "$best" = "$POD_NAME" ] || [ -e "$override" ]; then
    if [ -n "$position" ] || may_found; then first=yes; fi
  elif [ "$best" != "$POD_NAME" ]; then
    clear_refusal
    if [ "$((round % 30))" = 29 ]; then echo "No server runs. $best has no less data, and starts when all answer."; fi
  elif has_waited 45; then
    refuse members-silent
  fi
  round=$((round + 1))
  if [ -z "$first" ]; then sleep 1; fi
done
: > /tmp/position
if [ -n "${TLS_OPTIONAL:-}" ]; then
  choose_encryption
  write_settings "$@" > /tmp/server.cnf
fi
# The administrator's override counts for one start.
rm -f "$override"
clear_refusal

# With this file, a server that crashed keeps its id, so that a server without a majority recognizes it (pc.recovery).
# If no running server is in the file, the old members could form a second cluster beside the present one.
if [ "$is_known_member" = no ]; then rm -f "$data/gvwstate.dat"; fi

if [ "$first" = yes ]; then
  if [ ! -d "$data/mysql" ]; then
    echo 'All servers are new: this one bootstraps the cluster.'
    rm -rf "$data.new"
    mariadb-install-db --no-defaults --datadir="$data.new" --auth-root-authentication-method=socket \
      --auth-root-socket-user=mysql --skip-test-db > /dev/null
    printf '%s\n' 'FLUSH PRIVILEGES;' \
      "CREATE USER root@'%' IDENTIFIED BY $(quoted "$(admin_password password)");" \
      "GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;" \
      | mariadbd --no-defaults --datadir="$data.new" --bootstrap --log-warnings=0
    sync -f "$data.new"
    rm -rf "$data"
    mv "$data.new" "$data"
  elif [ -n "$silent" ] || [ "$best" != "$POD_NAME" ] || lacks_members; then
    # A missing server may have other transactions under the next numbers. The new UUID shows that when it
    # returns, and with much higher numbers it never counts as the most recent.
    position="$(new_history):$((highest_seqno + 1000000000))"
    echo "This server starts without all others, and begins a new history at $position."
    rm -f "$data/galera.cache"
    printf '# GALERA saved state\nversion: 2.1\nuuid: %s\nseqno: %s\nsafe_to_bootstrap: 1\n' \
      "${position%:*}" "${position#*:}" > "$data/grastate.dat"
  else
    echo "This server has the most data, up to transaction $highest_seqno: it goes first."
    sed -i 's/^safe_to_bootstrap: .*/safe_to_bootstrap: 1/' "$data/grastate.dat" 2> /dev/null || true
  fi
fi
mkdir -p "$data"

# The server reads the setting until it has opened its tables, and the table from then on. The addresses in the table
# are those of the last run, and would keep out the server that sends the missing transactions.
offline_sql() {
  mariadbd --defaults-extra-file=/tmp/server.cnf --wsrep-on=OFF --wsrep-provider=none --skip-log-bin --bootstrap \
    --log-warnings=0
}
has_table() { [ -e "$data/mysql/wsrep_allowlist.frm" ]; }
if [ "$has_allowlist" = yes ]; then
  touch /var/lib/mysql/guarded
  allowed=$(addresses)
  printf '[mariadbd]\nwsrep_allowlist=%s\n' "$allowed" >> /tmp/server.cnf
  if has_table; then allowlist_sql "$allowed" | offline_sql; fi
elif [ -e /var/lib/mysql/guarded ]; then
  if has_table; then echo 'DELETE FROM mysql.wsrep_allowlist;' | offline_sql; fi
  rm /var/lib/mysql/guarded
fi

if [ "$system_user" != mysql ] && [ -d "$data/mysql" ]; then
  { echo 'FLUSH PRIVILEGES;'; administrator_sql unix_socket; } | offline_sql
fi

set -- --defaults-extra-file=/tmp/server.cnf
if [ "$first" = yes ]; then set -- "$@" --wsrep-new-cluster; fi
# With a start position, the donor sends only the missing transactions (IST).
if [ -n "$position" ]; then set -- "$@" "--wsrep-start-position=$position"; fi
watch_certificates mariadb -e 'FLUSH LOCAL SSL'
watch_volume /var/lib/mysql mariadbd
is_ready() { mariadb -NBe "SHOW STATUS LIKE 'wsrep_ready'" | grep -qw ON; }
serve() {
  server=$BASHPID
  bash "$(dirname "$0")/member.sh" "$server" "$first" &
  exec mariadbd "$@"
}
{
  until is_ready 2> /dev/null; do sleep 1; done
  if [ -n "${METRICS:-}" ]; then until mariadb -e "$create_exporter"; do sleep 30; done; fi
  apply() { bash "$(dirname "$0")/databases.sh" mariadb; }
  watch_accounts true apply
} &
supervise serve "$@"
