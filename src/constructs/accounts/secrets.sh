# Reads and writes Secrets for copy-passwords.sh.
#
# Uses the variables LABELS and token_folder.

set -eu
export LC_ALL=C
trap 'exit 143' TERM INT
tab=$(printf '\t')
#include ../scripts/library/kubernetes-api.sh
#include ../toolkit/api/object-data.sh
#include ../scripts/library/refuse.sh

# request NAME?QUERY [OPTION...] asks about a Secret, and prints the status of the answer.
request() {
  path=secrets/$1
  shift
  : > /logins/answer
  api "$path" --no-fail --output /logins/answer --write-out '%{http_code}' "$@"
}

# Prints KEY VALUE for each key of a Secret, and notes its name for watch_secrets. Only the API server's own 404 means
# that there is none.
read_secret() {
  status=$(request "$1") || true
  case $status in 200) kind=Secret ;; 404) kind=Status ;; *) kind=none ;; esac
  if object_data "$kind" < /logins/answer; then echo "$1" >> /logins/read; return 0; fi
  secret=$1
  if [ "$kind" = none ]; then
    refuse secret-not-read
  else
    refuse secret-answer-unknown
  fi
  return 1
}

# read_source SECRET FIELD KEY. If kustomize has added a hash to the name, only the Role and the volume have the new
# one. The volume is the second choice, because it lags by a minute.
read_source() {
  if read_secret "$1" 2> /logins/error; then return 0; fi
  if [ "$status" = 403 ] && [ -e "$token_folder/$3" ]; then echo "$2 $(encode < "$token_folder/$3")"; return 0; fi
  cat /logins/error >&2
  return 1
}

# Reads a Secret that gets the passwords of all roles. It fails for one of the user that has the same name.
read_copies() {
  found=$(read_secret "$1") || return 1
  if printf %s "$found" | grep -qvE '^((admin|login|user)\.|known-logins |has-ca )' && ! grep -q 'cdk8s-stateful/passwords-of' /logins/answer; then
    secret=$1
    refuse secret-name-taken
    return 1
  fi
  printf '%s\n' "$found"
}

# write_secret NAME PRESENT WANTED... Each argument after the name has lines KEY VALUE. The first value of a key counts.
write_secret() {
  merged=$(shift 2; printf '%s\n' "$@" | awk 'NF == 2 && !seen[$1]++' | sort)
  if [ "$merged" = "$(printf '%s\n' "$2" | sort)" ]; then return 0; fi
  printf '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"%s","labels":%s},"data":{%s}}' "$1" "$LABELS" \
    "$(printf '%s\n' "$merged" | sed 's/\(.*\) \(.*\)/"\1":"\2"/; $!s/$/,/')" > /logins/request
  case $(request "$1?fieldManager=cdk8s-stateful&force=true" --request PATCH \
    --header 'Content-Type: application/apply-patch+yaml' --data-binary @/logins/request) in
    200 | 201) echo "Wrote the Secret $1." ;;
    *)
      secret=$1 reason=$(sed -n 's/.*"message": *"\(.*\)",.*/\1/p' /logins/answer)
      refuse secret-not-written
      false
      ;;
  esac
}

encode() { base64 | tr -d '\n'; }
random_password() { head -c 1024 /dev/urandom | tr -dc A-Za-z0-9 | cut -c 1-32 | tr -d '\n'; }
url_encode() {
  od -An -v -tu1 | awk '{ for (i = 1; i <= NF; i++) {
    plain = $i > 32 && $i < 127 && sprintf("%c", $i + 0) ~ /[A-Za-z0-9._~-]/
    printf plain ? "%c" : "%%%02X", $i + 0
  } }'
}
# encode_for URL_START URL_END. MariaDB's JDBC driver decodes nothing, but an ampersand would begin a parameter.
encode_for() {
  case ${1%%//*}//$2 in
    jdbc*:mariadb:*//'&'* | jdbc:mysql*permitMysqlScheme=*) sed 's/&/%26/g' ;;
    *) url_encode ;;
  esac
}

text_field() { echo "$1 $(printf %s "$2" | encode)"; }
