# Reads the declared accounts. /accounts/declared has these lines, with tabs between the fields:
#
#   database   NAME  OWNER
#   all-keys   DATABASE             it has the whole server
#   locale     DATABASE  libc|icu  NAME
#   publication  DATABASE  NAME
#   extension  DATABASE  NAME
#   version    DATABASE  EXTENSION  LOWEST
#   login      USER  ROLE  KEY      USER differs from ROLE from the second version of its password on
#   grant      USER  DATABASE  owner|read-write|read-only
#   revoked    USER                 a version of a password that must no longer work
#   attribute  ROLE  KEYWORD
#   migrator   ROLE                 it may use the reserved connections
#   lock-timeout  ROLE  DURATION    PostgreSQL ends its waits for locks
#   restore    yes                  the logins of an empty database wait for a restore
#
# The file is missing if nothing is declared. Read it with: declared login | while IFS=$tab read -r user role key

tab=$(printf '\t')
declared() { if [ -e /accounts/declared ]; then sed -n "s/^$1$tab//p" /accounts/declared; fi; }

# Prints each user that must not log in: a revoked version of a password, or a login of a removed role. The record of
# accounts/known-logins.sh can be older than the declarations, so a declared login wins.
locked_users() {
  declared revoked
  if [ ! -e /accounts/declared ] || [ ! -e /accounts/known-logins ]; then return 0; fi
  awk -F "$tab" '$1 == "login" { is_declared[$2] = 1 } $1 == "removed" && !($2 in is_declared) { print $2 }' \
    /accounts/declared /accounts/known-logins
}
