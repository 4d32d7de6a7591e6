#!/bin/sh
# Name: shared/copy-passwords.sh
# Copies all passwords into the Secret that the servers mount, generates the missing ones, and writes the Secret of each
# login once check-logins.sh has found that it works. /logins/ready exists while all of that is done.
#
# /accounts/sources has a line for each password: KEY TARGET FIELD [USER [SOURCE SOURCE_FIELD]]. KEY is its key in the
# Secret of the servers. TARGET is the Secret for its users, and has it in FIELD. SOURCE is the user's Secret.
# Without a source, the first of these counts: the target, the copy for the servers, a new password. So one lost Secret
# is restored from the other. Neither ever loses a key.
#
# /accounts/connection-secrets has a line for each Secret that also gets an address, if there is one:
# NAME USER HOST PORT DATABASE URL_START URL_END. The password stands between the last two.
#
# Passwords stay in base64, and never are arguments of a program, because arguments show in the process list.
#
# Variables: SECRET (that of the servers), POOLER_SECRET (empty without a pooler), LABELS (JSON), UNCHECKED (if nothing
# tries the logins). Values: token_folder (also has the password of each SOURCE, as the file KEY).

set -eu
export LC_ALL=C
trap 'exit 143' TERM INT
tab=$(printf '\t')
#include ../toolkit/api/kubernetes-api.sh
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
  if printf %s "$found" | grep -qvE '^(admin|login|user)\.' && ! grep -q 'cdk8s-stateful/passwords-of' /logins/answer; then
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

text_field() { echo "$1 $(printf %s "$2" | encode)"; }

# Writes the connection Secrets of `user`, whose login has the `fields`.
write_connection_secrets() {
  if [ ! -e /accounts/connection-secrets ]; then return 0; fi
  while IFS=$tab read -r secret login server port database url_start url_end; do
    if [ "$login" != "$user" ]; then continue; fi
    data=$(read_secret "$secret")
    if [ -n "$data" ] && ! grep -q "passwords-of\": *\"${SECRET%-accounts*}\"" /logins/answer; then
      refuse connection-secret-taken
      pending=yes is_refused=yes
      continue
    fi
    write_secret "$secret" "$data" "$fields" "$(text_field host "$server")" "$(text_field port "$port")" \
      "$(text_field dbname "$database")" "$(text_field uri "$url_start$(url_encode < "/logins/$key")$url_end")"
  done < /accounts/connection-secrets
}

copy_passwords() {
  : > /logins/read
  copies=$(read_copies "$SECRET")
  changes='' logins='' pending=''
  while IFS=$tab read -r key target field user source source_field; do
    if [ -n "$source" ]; then data=$(read_source "$source" "$source_field" "$key"); else data=$(read_secret "$target"); fi
    value=$(value_of "$data" "${source_field:-$field}")
    if [ -z "$value" ] && [ -n "$source" ]; then
      refuse password-missing
      pending=yes
    fi
    if [ -z "$value" ]; then value=$(value_of "$copies" "$key"); fi
    if [ -z "$value$source" ]; then value=$(random_password | encode); fi
    changes=$(printf '%s\n' "$changes" "$key $value")
    if [ -n "$user" ]; then logins=$(printf '%s\n' "$logins" "$key $value" "$(text_field "user.$key" "$user")"); fi
  done < /accounts/sources
  write_secret "$SECRET" "$copies" "$changes" "$copies"
  is_refused=$pending
  # The pooler has to forget a revoked login, so its Secret keeps no other keys.
  if [ -n "${POOLER_SECRET:-}" ]; then
    data=$(read_copies "$POOLER_SECRET")
    write_secret "$POOLER_SECRET" "$data" "$logins"
  fi

  while IFS=$tab read -r key target field user source _; do
    value=$(value_of "$changes" "$key")
    if [ -z "$value" ]; then continue; fi
    if [ -n "$user" ]; then
      printf %s "$value" | base64 -d > /logins/new
      mv /logins/new "/logins/$key"
      if [ -z "${UNCHECKED:-}" ] && ! cmp -s "/logins/$key" "/logins/works/$key"; then pending=yes; continue; fi
      fields=$(printf '%s\n' "$field $value" "$(text_field username "$user")" \
        "password-urlencoded $(url_encode < "/logins/$key" | encode)")
    else
      fields=$(printf '%s\n' "$changes" | sed -n 's/^admin\.//p')
    fi
    data=$(read_secret "$target")
    # Somebody may have changed the password since it was read.
    if [ -z "$source" ]; then
      case $(value_of "$data" "$field") in '' | "$value") ;; *) pending=yes; continue ;; esac
    fi
    write_secret "$target" "$data" "$fields" "$data"
    write_connection_secrets
  done < /accounts/sources
  if [ -z "$is_refused" ]; then clear_refusal; fi
  [ -z "$pending" ]
}

# watch_secrets NAME,NAME... prints each of these Secrets, then each change, and `ended` when a watch ends. A Role with
# names allows only a watch for each name. curl runs at most 300 transfers at once, so more Secrets are polled.
# Without resourceVersion=0, the API server ends a watch of Secrets at rest with "Too large resource version".
watch_secrets() {
  if [ "$(echo "$1" | tr , '\n' | wc -l)" -le 300 ]; then
    api "secrets?watch=true&resourceVersion=0&timeoutSeconds=600&fieldSelector=metadata.name%3D{$1}" \
      --parallel --parallel-max 300 --fail-early --no-buffer --no-progress-meter --max-time 620 --keepalive-time 2 \
      --write-out '%{stderr}\nended\n' || true
  fi
  printf '\nended\n'
}

# A round runs when a watch or a file has news, and until it succeeds. Watches begin at most every 15 seconds, each time
# with a round, so the Secrets are polled where watches fail.
copied='' names='' watched='' age=15
while true; do
  if [ -n "$names" ] && [ "$age" -ge 15 ] && { [ "$names" != "$watched" ] || grep -qsx ended /logins/events; }; then
    rm -f /logins/events
    watch_secrets "$names" >> /logins/events 2>&1 &
    copied='' watched=$names age=0
  fi
  present=$(cat /logins/events /accounts/sources "$token_folder"/login.* 2> /dev/null | cksum)
  if [ "$present" != "$copied" ]; then
    # In the background, so that `set -e` holds within it.
    copy_passwords &
    if wait "$!"; then
      touch /logins/ready
      copied=$present names=$(sort -u /logins/read | paste -s -d , -)
    else
      rm -f /logins/ready
      copied=''
    fi
  fi
  sleep 3 & wait "$!"
  age=$((age + 3))
done
