#!/bin/sh
# Copies all passwords into the Secret that the servers mount, generates the missing ones, and writes the Secret of each
# login once check-logins.sh has found that it works. /logins/ready exists while all of that is done.
#
# /accounts/sources has a line for each password: KEY TARGET FIELD [USER [SOURCE SOURCE_FIELD]]. KEY is its key in the
# Secret of the servers. TARGET is the Secret for its users, and has it in FIELD. SOURCE is the user's Secret.
# Without a source, the first of these counts: the target, the copy for the servers, a new password. So one lost Secret
# is restored from the other. Nothing is ever deleted.
#
# Passwords stay in base64, and never are arguments of a program, because arguments show in the process list.
#
# Variables: SECRET (that of the servers), LABELS (JSON), UNCHECKED (if nothing tries the logins).
# Values: token_folder.

set -eu
export LC_ALL=C
trap 'exit 143' TERM INT
tab=$(printf '\t')
#include kubernetes-api.sh

# request NAME?QUERY [OPTION...] asks about a Secret, and prints the status of the answer.
request() {
  path=secrets/$1
  shift
  api "$path" --no-fail --output /logins/answer --write-out '%{http_code}' "$@"
}

# Prints KEY VALUE for each key of a Secret. Only the status 404 means that there is none.
read_secret() {
  case $(request "$1?pretty=true") in
    200) sed -n '/^  "data": {$/,/^  }/ s/^    "\(.*\)": "\(..*\)",\{0,1\}$/\1 \2/p' /logins/answer ;;
    404) ;;
    *) echo "Cannot read the Secret $1. Apply the Role $SECRET, and let this pod reach the API server." >&2; false ;;
  esac
}

# value_of DATA KEY
value_of() { printf '%s\n' "$1" | awk -v key="$2" '$1 == key { print $2 }'; }

# write_secret NAME DATA CHANGES writes the lines KEY VALUE of the changes, and keeps the other keys.
write_secret() {
  merged=$(printf '%s\n' "$3" "$2" | awk 'NF == 2 && !seen[$1]++' | sort)
  if [ "$merged" = "$(printf '%s\n' "$2" | sort)" ]; then return 0; fi
  printf '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"%s","labels":%s},"data":{%s}}' "$1" "$LABELS" \
    "$(printf '%s\n' "$merged" | sed 's/\(.*\) \(.*\)/"\1":"\2"/; $!s/$/,/')" > /logins/request
  case $(request "$1?fieldManager=cdk8s-stateful&force=true" --request PATCH \
    --header 'Content-Type: application/apply-patch+yaml' --data-binary @/logins/request) in
    200 | 201) echo "Wrote the Secret $1." ;;
    *) echo "Cannot write the Secret $1: $(sed -n 's/.*"message": *"\(.*\)",.*/\1/p' /logins/answer)" >&2; false ;;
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

copy_passwords() {
  copies=$(read_secret "$SECRET")
  changes='' pending=''
  while IFS=$tab read -r key target field user source source_field; do
    data=$(read_secret "${source:-$target}")
    value=$(value_of "$data" "${source_field:-$field}")
    if [ -z "$value" ] && [ -n "$source" ]; then
      echo "The role $user needs the key $source_field in the Secret $source." >&2
      pending=yes
    fi
    if [ -z "$value" ]; then value=$(value_of "$copies" "$key"); fi
    if [ -z "$value$source" ]; then value=$(random_password | encode); fi
    changes=$(printf '%s\n' "$changes" "$key $value")
  done < /accounts/sources
  write_secret "$SECRET" "$copies" "$changes"

  while IFS=$tab read -r key target field user source _; do
    value=$(value_of "$changes" "$key")
    if [ -z "$value" ]; then continue; fi
    if [ -n "$user" ]; then
      printf %s "$value" | base64 -d > /logins/new
      mv /logins/new "/logins/$key"
      if [ -z "${UNCHECKED:-}" ] && ! cmp -s "/logins/$key" "/logins/works/$key"; then pending=yes; continue; fi
      fields=$(printf '%s\n' "$field $value" "username $(printf %s "$user" | encode)" \
        "password-urlencoded $(url_encode < "/logins/$key" | encode)")
    else
      fields=$(printf '%s\n' "$changes" | sed -n 's/^admin\.//p')
    fi
    data=$(read_secret "$target")
    # Somebody may have changed the password since it was read.
    if [ -z "$source" ]; then
      case $(value_of "$data" "$field") in '' | "$value") ;; *) pending=yes; continue ;; esac
    fi
    write_secret "$target" "$data" "$fields"
  done < /accounts/sources
  [ -z "$pending" ]
}

while true; do
  # In the background, so that `set -e` holds within it.
  copy_passwords &
  if wait "$!"; then touch /logins/ready; pause=10; else rm -f /logins/ready; pause=3; fi
  sleep "$pause" & wait "$!"
done
