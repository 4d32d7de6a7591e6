# With a certificate that the database issues, the servers demand it of each other. Galera cannot change that in a rollout,
# so a server follows the cluster that runs. A cluster that starts anew uses the certificate if all its servers have it.
#
# Variables: CERTIFICATES, TLS_OPTIONAL (set for such a certificate).
# Also uses the variables POD_NAME, first, hosts, running and silent, and the function request.

# tell_encryption yes|no|possible sets the answer to the request `encryption`.
tell_encryption() { echo "$POD_NAME $1" > /tmp/encryption; }
# answers HOST ANSWER. A server of release 1.7.0 gives neither.
answers() { [ "$(echo encryption | request "$1")" = "${1%%.*} $2" ]; }

may_encrypt() {
  if [ "$first" = no ]; then answers "$running" yes; return; fi
  for host in $hosts; do
    case " $POD_NAME $silent " in *" ${host%%.*} "*) continue ;; esac
    answers "$host" possible || return
  done
}

# Adds to `provider_options`, and sets `transfers` to the setting for state transfers.
choose_encryption() {
  if may_encrypt; then
    provider_options+="socket.ssl=YES;socket.ssl_ca=$CERTIFICATES/ca.crt;socket.ssl_cert=$CERTIFICATES/tls.crt;"
    provider_options+="socket.ssl_key=$CERTIFICATES/tls.key;"
    tell_encryption yes
  else
    echo 'The servers know each other only by their addresses, and do not encrypt. That changes when all of them stop at once.'
    transfers=ssl-mode=DISABLED
    tell_encryption no
  fi
}

if [ -n "${TLS_OPTIONAL:-}" ]; then tell_encryption possible; else tell_encryption no; fi
