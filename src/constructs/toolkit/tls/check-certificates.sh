#!/bin/sh
# Name: shared/check-certificates.sh
# Starts a server, which reads its certificate from a copy of the Secret's files. A server that loads a renewal by itself
# would otherwise also load a wrong one, and all servers would do so at once. So the copy follows the Secret only while
# that has a usable pair. The copy outlasts a restart of the container, but not of the pod.
#
# Usage: check-certificates.sh FOLDER_OF_THE_COPY COMMAND...
# Values: secret_folder, report_name (the file beside the copy that has the refusal), shell_folder (for an image
# without programs).

#include ../../scripts/library/refuse.sh
copy=$1
shift

# print_blocks KIND LABEL FILE. The images of Valkey, NATS and etcd, and those on Alpine, have no openssl.
print_blocks() {
  tr -d '\r \t' 2> /dev/null < "$3" | awk -v label="$2" '/^-----BEGIN/ { is_open = index($0, label); text = ""; next }
    /^-----END/ { if (is_open) print text; is_open = 0; next } { text = text $0 } END { if (is_open) print "" }' |
    while read -r text; do echo "$1 $(printf %s "$text" | base64 -d 2> /dev/null | od -An -v -tx1 | tr -d ' \n')"; done
}

fault_of() {
  key_fault=
  if public_key=$(openssl x509 -in "$1/tls.crt" -noout -pubkey 2> /dev/null); then
    key_fault=yes
    if [ "$(openssl pkey -in "$1/tls.key" -passin pass: -pubout 2> /dev/null)" = "$public_key" ]; then key_fault=no; fi
  fi
  {
    print_blocks certificate CERTIFICATE "$1/tls.crt"
    print_blocks key PRIVATEKEY "$1/tls.key"
    print_blocks authority CERTIFICATE "$1/ca.crt"
  } | awk -v now="$(date -u +%Y%m%d%H%M%S)" -v key_fault="$key_fault" '
    #include certificate-faults.awk
  '
}

is_same() { [ -e "$2" ] && [ "$(sha256sum < "$1")" = "$(sha256sum < "$2")" ]; }

report() {
  refuse certificate-unusable 2> "$copy/.new-report"
  # The server goes on, so this is not the reason of its next exit.
  clear_refusal
  is_same "$copy/.new-report" "$copy/$report_name" || cat "$copy/.new-report" >&2
  mv "$copy/.new-report" "$copy/$report_name"
}

# A Secret that has never had the issuer in ca.crt works without it. Without a copy, there is no better pair.
update_copy() {
  rm -rf "$copy/.new" && mkdir "$copy/.new" || return
  cp "$secret_folder"/* "$copy/.new" 2> /dev/null
  fault=$(fault_of "$copy/.new")
  case $fault in ca.crt*) if [ -n "$(fault_of "$copy")" ]; then fault=; fi ;; esac
  if [ -z "$fault" ] || [ ! -e "$copy/tls.crt" ]; then
    for file in "$copy"/.new/*; do is_same "$file" "$copy/${file##*/}" && rm "$file"; done
    mv "$copy"/.new/* "$copy" 2> /dev/null
  fi
  rm -rf "$copy/.new"
  if [ -n "$fault" ]; then report; else rm -f "$copy/$report_name"; fi
}

# The date makes it look again each minute: an expiry is an outage, and a fault can end by itself.
state() {
  cat "$secret_folder"/* 2> /dev/null | sha256sum
  date -u +%H%M
}

(
  umask 077
  PATH=$PATH:$shell_folder
  checked=$(state)
  update_copy
  while sleep 5; do
    present=$(state)
    if [ "$present" != "$checked" ]; then update_copy; checked=$present; fi
  done &
)
exec "$@"
