# Scripts and probes log in at the socket under the name of their system user. That is `mysql`, unless the platform
# chooses the id: CRI-O then names the user like the id.

system_user=$(id -un 2> /dev/null) || {
  echo "User $(id -u) is not in /etc/passwd, so the probes cannot log in. Leave securityContext out, or mount an" \
    '/etc/passwd that has this user.' >&2
  system_user=mysql
}

# administrator_sql PLUGIN prints the statements that create its account.
administrator_sql() {
  echo "CREATE USER IF NOT EXISTS '$system_user'@localhost IDENTIFIED WITH $1;"
  echo "GRANT ALL ON *.* TO '$system_user'@localhost WITH GRANT OPTION;"
}
