# Functions for the list of addresses that may connect to the ports of Galera. Galera has no password: without this
# list, any server that connects becomes a member and is sent all data. With certificates, that still holds for each
# server of the same authority.
#
# Variables: POD_IP, DATABASE (prefix of pod names), SERVICE. Values: replicas_file.

hosts() { for ordinal in $(seq 0 $(($(cat "$replicas_file") - 1))); do echo "$DATABASE-$ordinal.$SERVICE"; done; }

# The proxy of a service mesh connects from 127.0.0.1 or 127.0.0.6, and with IPv6 from ::1 or ::6.
addresses() {
  names=$(hosts)
  case $POD_IP in *:*) proxies='::1 ::6' ;; *) proxies='127.0.0.1 127.0.0.6' ;; esac
  { printf '%s\n' $proxies "$POD_IP"; timeout 10 getent ahosts $names | cut -d ' ' -f 1; } \
    | sort -u | paste -sd ,
}

# Prints the statements that make the table equal to a list. The table is never empty in between: that would allow all.
allowlist_sql() {
  echo 'SET sql_safe_updates = 0;'
  echo "INSERT IGNORE INTO mysql.wsrep_allowlist VALUES ('${1//,/\'),(\'}');"
  echo "DELETE FROM mysql.wsrep_allowlist WHERE NOT FIND_IN_SET(ip, '$1');"
}
