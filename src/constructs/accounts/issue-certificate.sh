# Keeps the certificate of the servers valid, with a CA of the database's own. Each is renewed when a third of its time
# is left, and the certificate also when its names change. The CA keeps its key, unless an administrator asks for another.
#
# The Secret of the CA has tls.crt and tls.key. To replace it, an administrator sets its key `replacement` to each of:
#   trust   a next CA is created, as next.crt and next.key, and ca.crt of the servers gets it too
#   sign    the next CA signs the certificate
#   finish  the next CA becomes the only one, and the key is set to `done`
#
# /accounts/certificate-names has a host name on each line.
#
# Variables, all unset if the database has no such certificate: CERTIFICATE_SECRET, CA_SECRET, CERTIFICATE_SECONDS,
# COMMON_NAME, OPENSSL (the program).
# Also uses the variable token_folder, and the functions encode, read_secret, refuse, text_field, value_of and write_secret.

# In memory, and in no other container.
pairs=/keys/pairs
#include certificates.sh

# It changes often enough for no renewal to be late.
renewal_period() { if [ -n "${CA_SECRET:-}" ]; then echo "$(($(date +%s) / (CERTIFICATE_SECONDS / 30 + 1)))"; fi; }

# load_pair DATA KEY NAME writes the keys KEY.crt and KEY.key as the pair NAME. `fields_of NAME KEY` is the way back.
load_pair() { for part in crt key; do value_of "$1" "$2.$part" | base64 -d > "$pairs/$3.$part"; done; }
fields_of() { for part in crt key; do echo "$2.$part $(encode < "$pairs/$1.$part")"; done; }
is_authority() { is_pair "$1" && openssl x509 -in "$pairs/$1.crt" -noout -ext basicConstraints | grep -q CA:TRUE; }

fail_to_issue() {
  reason=$(tail -n 3 "$pairs/errors" | tr '\n' ' ')
  refuse certificate-not-issued
  exit 1
}

# Some servers announce their names with the namespace.
wanted_hosts() {
  awk -v namespace="$(cat "$token_folder/namespace")" 'NF { print } /^(\*\.)?[^.]+$/ { print $0 "." namespace ".svc" }' \
    /accounts/certificate-names | sort -u
}

# keep_authority IS_FIRST. Sets `signer`, and writes the file `trusted`.
keep_authority() {
  if [ -n "$1" ]; then
    create_authority ca "$ca_seconds" || fail_to_issue
  elif ! is_authority ca; then
    refuse ca-unusable
    exit 1
  elif ! lasts ca "$((ca_seconds / 3))"; then
    extend_authority ca "$ca_seconds" || fail_to_issue
  fi
  write_secret "$CA_SECRET" "$stored" "$(fields_of ca tls)" "$stored"
  cp "$pairs/ca.crt" "$pairs/trusted"
  signer=ca
}

# The same during a replacement. The old CA may be lost, so its certificate comes from the Secret of the servers.
replace_authority() {
  if ! is_authority next || cmp -s "$pairs/next.key" "$pairs/ca.key"; then
    create_authority next "$ca_seconds" || fail_to_issue
  fi
  signer=next
  if [ "$step" = finish ]; then
    write_secret "$CA_SECRET" "$stored" "$(fields_of next tls)" "$(text_field replacement 'done')"
    cp "$pairs/next.crt" "$pairs/trusted"
    return
  fi
  write_secret "$CA_SECRET" "$stored" "$(fields_of next next)" "$stored"
  if is_authority ca; then
    openssl x509 -in "$pairs/ca.crt" > "$pairs/trusted"
    if [ "$step" = trust ]; then signer=ca; fi
  else
    value_of "$issued" ca.crt | base64 -d > "$pairs/earlier"
    openssl x509 -in "$pairs/earlier" > "$pairs/trusted" || : > "$pairs/trusted"
  fi
  cat "$pairs/next.crt" >> "$pairs/trusted"
}

is_current() {
  # Until all trust the next CA, a certificate of the lost one is better than a new one.
  if [ "$step" = trust ]; then issuers=trusted; else issuers=$signer.crt; fi
  is_pair server && is_signed_by server "$issuers" && lasts server "$((CERTIFICATE_SECONDS / 3))" &&
    [ "$(names_in server)" = "$(wanted_hosts)" ]
}

# issue_certificate HAD_CA. Run it in a subshell with `set -e`.
issue_certificate() {
  ca_seconds=$((10 * CERTIFICATE_SECONDS))
  umask 077
  rm -rf "$pairs"
  mkdir "$pairs"
  trap 'rm -rf "$pairs"' EXIT
  stored=$(read_secret "$CA_SECRET")
  issued=$(read_secret "$CERTIFICATE_SECRET")
  load_pair "$stored" tls ca
  load_pair "$stored" next next
  load_pair "$issued" tls server
  step=$(value_of "$stored" replacement | base64 -d)
  case $step in
    trust | sign | finish) replace_authority ;;
    '' | 'done') keep_authority "$([ -n "$1$stored$issued" ] || echo first)" ;;
    *) refuse ca-step-unknown; exit 1 ;;
  esac
  is_current || create_certificate server "$CERTIFICATE_SECONDS" "$signer" "$COMMON_NAME" "$(wanted_hosts)" || fail_to_issue
  write_secret "$CERTIFICATE_SECRET" "$issued" "$(fields_of server tls)" "ca.crt $(encode < "$pairs/trusted")" "$issued"
}
