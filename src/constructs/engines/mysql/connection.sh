# Connects a backup or a restore to a server of MySQL or MariaDB.
#
# Variables: NAME (prefix of file names), HOST, PASSWORD (of root), CERTIFICATES (empty without encryption), FOLDER.
# Values: client (`mysql` or `mariadb`).

set -euo pipefail
umask 077
# Strip the trailing newline that Secrets made from files often have.
MYSQL_PWD=$(printf %s "$PASSWORD")
export MYSQL_PWD
#include client-options.sh
options+=(-u root)
sql() { "$client" "${options[@]}" -NBr -e "$1"; }
not_system="NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys', 'restored')"
