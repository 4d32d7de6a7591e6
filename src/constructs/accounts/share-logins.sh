#!/bin/sh
# Name: shared/share-logins.sh
# Copies the Secrets of logins to the namespaces of their workloads. It has no probe: a namespace that is missing must
# not hold up the migrations of the others.
#
# /accounts/shared-logins has a line for each copy: SOURCE NAMESPACE NAME. copy-passwords.sh writes the source once the
# login works.
#
# Variables: LABELS (JSON), CA_FILE (if the copies get a CA certificate). Values: token_folder.

set -u
trap 'exit 143' TERM INT
#include ../scripts/library/kubernetes-api.sh
#include ../toolkit/api/object-data.sh

# In seconds. Each copy is written again after the longer time, which brings a new password or CA certificate.
retry_period=3 refresh_period=60

# Prints KEY BASE64 for each key of the copy. A CA that the database issues is missing until all servers have its certificate.
read_login() {
  keys='username|password|password-urlencoded'
  case $source in *-issued-client) keys="$keys|ca.crt|tls.crt|tls.key|keystore.pem" ;; esac
  # A follower gets the passwords of the servers and of each role.
  case $source in *-accounts | *-accounts-copies) keys="$keys|(admin|login)\\.[^ ]*" ;; esac
  api "secrets/$source" 2> /dev/null | object_data Secret | grep -E "^($keys) " || return
  if [ -s "${CA_FILE:-}" ]; then echo "ca.crt $(base64 < "$CA_FILE" | tr -d '\n')"; fi
}

# Server-side apply changes nothing if the Secret has these data, and needs no right to read it. The path of `api`
# begins with the pod's own namespace, and curl resolves the dots.
write_copy() {
  data=$(printf '%s\n' "$login" | sed 's/\(.*\) \(.*\)/"\1":"\2"/; $!s/$/,/')
  printf '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"%s","labels":%s},"data":{%s}}' \
    "$name" "$LABELS" "$data" > /logins/copy
  api "../$namespace/secrets/$name?fieldManager=cdk8s-stateful&force=true" --request PATCH --output /dev/null \
    --header 'Content-Type: application/apply-patch+yaml' --data-binary @/logins/copy
}

# report TEXT prints it if it is news about this copy.
report() {
  if [ "$1" != "$(cat "$state.reported" 2> /dev/null)" ]; then printf '%s\n' "$1" | tee "$state.reported"; fi
}

share_login() {
  if ! login=$(read_login); then
    report "The Secret $name of the namespace $namespace waits until its login works."
  elif error=$(write_copy 2>&1); then
    report "Wrote the Secret $name of the namespace $namespace."
    if [ -z "${CA_FILE:-}" ] || printf '%s\n' "$login" | grep -q '^ca\.crt '; then touch "$state.written"; fi
  else
    report "Cannot write the Secret $name of the namespace $namespace. Create that namespace, and apply its chart, which has the Role. $error"
  fi
}

mkdir -p /logins/shared
while true; do
  rm -f /logins/shared/*.written
  for _ in $(seq $((refresh_period / retry_period))); do
    while read -r source namespace name; do
      state=/logins/shared/$namespace.$source
      if [ ! -e "$state.written" ]; then share_login; fi
    done < /accounts/shared-logins
    sleep "$retry_period" & wait "$!"
  done
done
