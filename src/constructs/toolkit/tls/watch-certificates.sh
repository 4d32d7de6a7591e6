# watch_certificates COMMAND... runs the command in the background whenever the kubelet has changed tls.crt or ca.crt,
# and again every ten seconds until it succeeds. Call it before the first use of the files, so that no change is missed.
# `set -e` has no effect within the command: join its steps with `&&`.
#
# Variables: CERTIFICATES (empty or unset without encryption), or OFFERED_CERTIFICATES if only clients use them.

certificate_folder=${CERTIFICATES:-${OFFERED_CERTIFICATES:-}}
read_certificates() { cat "$certificate_folder/tls.crt" && { cat "$certificate_folder/ca.crt" 2> /dev/null || true; }; }
watch_certificates() {
  if [ -z "$certificate_folder" ]; then return 0; fi
  loaded=$(read_certificates)
  while sleep 10; do
    if ! mounted=$(read_certificates) || [ "$mounted" = "$loaded" ]; then continue; fi
    echo 'The certificates in the Secret have changed.'
    if "$@"; then loaded=$mounted; fi
  done &
}
