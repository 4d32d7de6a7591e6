# The beginning of backups and restores. The images lack `tar` or `find`, so BusyBox provides them.
#
# Variables: NAME, FOLDER, HOST, REPOSITORY (the folder of the snapshots on the servers), TEMPLATES if the global state
# of a snapshot cannot be restored, and with encryption CERTIFICATES, LOGIN and PASSWORD. Values: shell_folder,
# snapshots_prefix.

set -euo pipefail
export PATH="$PATH:$shell_folder"
umask 007
snapshots="$FOLDER/$snapshots_prefix$NAME"
#include authorization.sh

send() {
  if [ -z "$CERTIFICATES" ]; then curl -sSg "http://$HOST:9200/$1" "${@:2}"; return; fi
  curl -sSg --cacert "$CERTIFICATES/ca.crt" -H @<(authorization "$LOGIN" "$PASSWORD") "https://$HOST:9200/$1" "${@:2}"
}

# http_request METHOD PATH prints the response. PUT and POST read their body from stdin.
http_request() {
  local answer options=(-X "$1" -w ' %{http_code}')
  if [[ $1 = P* ]]; then options+=(-H 'Content-Type: application/json' --data-binary @-); fi
  answer=$(send "$2" "${options[@]}") || return
  if [[ $answer != *' 2'?? && ! ($1 != P* && $answer = *' 404') ]]; then
    echo "$1 $2 failed: $answer" >&2
    return 1
  fi
  printf '%s\n' "${answer% *}"
}

# Prints the file that the cluster was restored from, if any.
restored_file() {
  http_request GET '_cluster/settings?flat_settings' | sed -n 's/.*"cluster.metadata.restored":"\([^"]*\)".*/\1/p'
}

names() { { grep -o '"name":"[^"]*"' || true; } | cut -d '"' -f 4; }

# The indices and data streams of applications. The others belong to the server and its plugins.
list_indices() {
  http_request GET '_resolve/index/*?expand_wildcards=open,closed&filter_path=indices.name,data_streams.name' | names |
    sed -E '/^(\.|security-auditlog-|top_queries-)/d'
}
