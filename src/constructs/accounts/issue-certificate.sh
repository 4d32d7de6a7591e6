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
# COMMON_NAME, OPENSSL (the program). Optional: CLIENT_SECRET (for a certificate with which clients log in), and
# NEEDS_FULL_STOP (if servers with a certificate cannot work with those that run without it).
# Also uses the variable token_folder, and the functions encode, read_secret, refuse, text_field, value_of and write_secret.

# In memory, and in no other container.
pairs=/keys/pairs
#include certificates.sh
#include offered-ca.sh

# It changes often enough for no renewal to be late, and for the end of a rollout to be seen soon.
renewal_period() {
  if [ -n "${CA_SECRET:-}" ]; then echo "$(($(date +%s) / (CERTIFICATE_SECONDS / 30 + 1)))"; fi
  if [ -e "$awaited" ]; then echo "$(($(date +%s) / 6))"; fi
}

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

# keep_certificate NAME COMMON_NAME HOSTS
keep_certificate() {
  # Until all trust the next CA, a certificate of the lost one is better than a new one.
  if [ "$step" = trust ]; then issuers=trusted; else issuers=$signer.crt; fi
  if is_pair "$1" && is_signed_by "$1" "$issuers" && lasts "$1" "$((CERTIFICATE_SECONDS / 3))" &&
    [ "$(names_in "$1")" = "$3" ]; then return 0; fi
  create_certificate "$1" "$CERTIFICATE_SECONDS" "$signer" "$2" "$3" || fail_to_issue
}

# Clients in Java read the key and the certificate from one file.
issue_for_clients() {
  of_clients=$(read_secret "$CLIENT_SECRET")
  load_pair "$of_clients" tls client
  keep_certificate client "$COMMON_NAME-client" ''
  write_secret "$CLIENT_SECRET" "$of_clients" "$(fields_of client tls)" "ca.crt $(encode < "$pairs/trusted")" \
    "keystore.pem $(cat "$pairs/client.key" "$pairs/client.crt" | encode)"
}

# Without the Secret, the first new pod does not start. So a rollout stops there, and the other servers go on.
await_full_stop() {
  if has_certificate "statefulsets/$COMMON_NAME"; then return 0; fi
  if [ -n "$is_mixed" ]; then
    waiting=$COMMON_NAME-$(($(field spec.replicas) - 1))
    refuse servers-without-certificate
  fi
  exit 1
}

# issue_certificate HAD_CA. Run it in a subshell with `set -e`.
issue_certificate() {
  ca_seconds=$((10 * CERTIFICATE_SECONDS))
  umask 077
  rm -rf "$pairs" "$awaited"
  mkdir "$pairs"
  trap 'rm -rf "$pairs"' EXIT
  stored=$(read_secret "$CA_SECRET")
  issued=$(read_secret "$CERTIFICATE_SECRET")
  if [ -n "${NEEDS_FULL_STOP:-}" ] && [ -z "$1$issued" ]; then await_full_stop; fi
  load_pair "$stored" tls ca
  load_pair "$stored" next next
  load_pair "$issued" tls server
  step=$(value_of "$stored" replacement | base64 -d)
  case $step in
    trust | sign | finish) replace_authority ;;
    '' | 'done') keep_authority "$([ -n "$1$stored$issued" ] || echo first)" ;;
    *) refuse ca-step-unknown; exit 1 ;;
  esac
  keep_certificate server "$COMMON_NAME" "$(wanted_hosts)"
  write_secret "$CERTIFICATE_SECRET" "$issued" "$(fields_of server tls)" "ca.crt $(encode < "$pairs/trusted")" \
    "$(offered_fields)" "$issued"
  if [ -n "${CLIENT_SECRET:-}" ]; then issue_for_clients; fi
}
