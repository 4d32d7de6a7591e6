#!/bin/bash
# The functions of record.ts for MySQL and MariaDB. No server has a TCP port.

server=$(command -v mariadbd || command -v mysqld)
client=$(command -v mariadb || command -v mysql)
options=(--no-defaults "--datadir=$PWD/data" "--socket=$PWD/socket" --skip-networking --loose-mysqlx=OFF)
sql() { "$client" --no-defaults -NB -S "$PWD/socket" -u root -e "$1"; }
start() {
  "$server" "${options[@]}" "${@/#/--}" > log 2>&1 &
  until sql '' 2> /dev/null; do kill -0 "$!" || return; sleep 0.2; done
}
stop() { kill -KILL "$!"; wait; }
starts() { start "$@" && stop; }

# MySQL does not list the values of an enum, and gives no usable range for a signed number.
# MariaDB calls a character set an enum, and lists no values for it.
print_types() {
  if [[ $server = *mariadbd ]]; then
    mariadb-install-db --no-defaults "--datadir=$PWD/data" --auth-root-authentication-method=normal > log 2>&1
    start
    sql "SELECT LOWER(CONCAT_WS(' ', variable_name, IF(variable_type = 'ENUM', 'enum', 'integer'),
      numeric_min_value, numeric_max_value, enum_value_list)) FROM information_schema.system_variables
      WHERE variable_type RLIKE 'INT' OR (variable_type = 'ENUM' AND enum_value_list != '')"
  else
    "$server" "${options[@]}" --initialize-insecure > log 2>&1
    start
    sql "SELECT CONCAT_WS(' ', variable_name, 'integer', min_value, max_value) FROM performance_schema.variables_info
      JOIN performance_schema.global_variables USING (variable_name)
      WHERE variable_value RLIKE '^[0-9]+$' AND min_value + 0 < max_value + 0"
  fi
  stop
}

parameters() {
  print_types > types
  "$server" "${options[@]}" --verbose --help 2> log | sed -nE 's/^  (-., )?--([A-Za-z0-9_-]+).*/\L\2/p' | tr - _ |
    while read -r name; do grep "^$name " types || echo "$name string"; done
}
