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
#include task-client.sh
