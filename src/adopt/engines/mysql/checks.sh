#!/bin/bash
# Runs in a pod of the database: bash -s check | inventory | position | replica | administrator
# Values: client, the program; prefix, that of the variables of the image; data, the data folder;
# lower_case_table_names.
set -eo pipefail
#include ../shared/same-server.sh

password() { if [ -f "$(printenv "$1_FILE")" ]; then cat "$(printenv "$1_FILE")"; else printenv "$1"; fi; }
# The client reads the password from a variable, so that it is in no list of processes.
MYSQL_PWD=$(password "${prefix}_ROOT_PASSWORD" || password "${prefix}_MASTER_ROOT_PASSWORD" || password PASSWORD) ||
  true
export MYSQL_PWD
sql() { "$client" -u root --default-character-set=utf8mb4 -NB "$@" < /dev/null; }
replication() {
  sql --column-names -E -e 'SHOW REPLICA STATUS' 2> /dev/null || sql --column-names -E -e 'SHOW SLAVE STATUS'
}

check() {
  folder=$(sql -e 'SELECT @@datadir')
  if [ "${folder%/}" != "$data" ]; then
    fail "The data are in $folder, not in $data."
  fi
  running=$(sql -e 'SELECT VERSION()')
  require_same_server "$running"
  if [ "$(sql -e 'SELECT @@lower_case_table_names')" != "$lower_case_table_names" ]; then
    echo 'The input lacks the lower_case_table_names of the server. Add it to my.cnf there, and run adopt again.' >&2
    exit 1
  fi
  if [ -n "$(replication)" ]; then
    fail 'This server is itself a replica, so another one may have newer data.'
  fi
  if [ -n "$(sql -e "SELECT 1 FROM information_schema.plugins
    WHERE plugin_name RLIKE 'key_management|keyring_(file|okv|aws|vault)'")" ]; then
    fail 'The server encrypts its data, and the new servers would not have the keys.'
  fi
}

# Without the accounts that the construct may add. It writes the hash of root's password in lower case.
# The settings change what applications store or read, or the server refuses its folder without them.
inventory() {
  sql -e "SELECT 'table', table_schema, table_name, table_type, engine, table_collation FROM information_schema.tables
      WHERE table_schema NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys');
    SELECT 'routine', routine_schema, routine_name FROM information_schema.routines WHERE routine_schema != 'sys';
    SELECT 'account', user, host, plugin, LEFT(SHA2(UPPER(authentication_string), 256), 2) FROM mysql.user
      WHERE user NOT IN ('replicator', 'nobody', 'mysql', 'mysql.local');
    SHOW GLOBAL VARIABLES WHERE variable_name IN ('character_set_server', 'collation_server', 'sql_mode',
        'time_zone', 'max_allowed_packet', 'explicit_defaults_for_timestamp', 'log_bin', 'lower_case_table_names',
        'innodb_page_size')" | LC_ALL=C sort
}

# It grows with each write, so it shows that a folder is no older copy.
position() { sql -r -e 'SHOW ENGINE INNODB STATUS' | sed -n 's/^Log sequence number *\([0-9]*\).*/\1/p'; }

replica() {
  for _ in $(seq 60); do
    status=$(replication)
    if [ "$(grep -c '_Running: Yes' <<< "$status")" = 2 ]; then return; fi
    sleep 1
  done
  echo "$HOSTNAME does not follow the primary:" >&2
  grep -E '_Running:|_(IO|SQL)_Error:' <<< "$status" >&2
  exit 1
}

# The scripts of Engine.mariadb log in as the system user of the official image.
administrator() {
  sql -e 'CREATE USER IF NOT EXISTS mysql@localhost IDENTIFIED VIA unix_socket;
    GRANT ALL ON *.* TO mysql@localhost WITH GRANT OPTION'
}

"$1"
