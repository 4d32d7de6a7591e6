# The beginning of backups and restores, which need a shell and curl. The password is in no process list.
#
# Variables: NAME, FOLDER, URL (of the HTTP API), PASSWORD (of `admin`), and CURL_CA_BUNDLE with encryption.
# PLAIN_URL is for the time in which an issued CA is missing, because not all servers have its certificate.

set -eu
umask 077
if [ -n "${PLAIN_URL:-}" ] && [ ! -e "$CURL_CA_BUNDLE" ]; then URL=$PLAIN_URL; fi
login="admin:$PASSWORD"
api() {
  path=$1
  shift
  printf 'Authorization: Basic %s' "$(printf %s "$login" | base64 | tr -d '\n')" |
    curl --silent --show-error --fail-with-body --connect-timeout 10 --header @- --header 'Content-Type: application/json' "$@" "$URL/api/$path"
}

# parameter NAME prints the value of a global parameter, if there is one.
parameter() { api "global-parameters/$1" 2> /dev/null | sed -n 's/.*"value":"\([^"]*\)".*/\1/p'; }
