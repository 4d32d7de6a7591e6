# Sets `options` for a client of MySQL or MariaDB in another pod.
#
# Variables: HOST, CERTIFICATES (empty without encryption). Values: client (`mysql` or `mariadb`).

options=(-h "$HOST" --default-character-set=utf8mb4)
if [ "$client" = mysql ]; then verify=--ssl-mode=VERIFY_IDENTITY; else verify=--ssl-verify-server-cert; fi
# A CA that the database issues is missing until all servers have its certificate.
if [ -e "$CERTIFICATES/ca.crt" ]; then options+=("--ssl-ca=$CERTIFICATES/ca.crt" "$verify"); fi
