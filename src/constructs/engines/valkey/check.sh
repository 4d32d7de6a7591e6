#!/bin/sh
# Tries each declared login. Every server and Sentinel has users of its own, so none that answers may refuse it.
#
# Variables: SERVICE (HOST:PORT, which has to answer), PEERS (more of them), CERTIFICATES (empty without encryption).

set -eu
#include ../../toolkit/logins/check-logins.sh
cli=$(command -v valkey-cli || command -v redis-cli)

ask() {
  address=$1
  shift
  REDISCLI_AUTH=$password VALKEYCLI_AUTH=$password timeout 3 "$cli" --raw --user "$user" \
    -h "${address%:*}" -p "${address#*:}" ${CERTIFICATES:+--tls --cacert "$CERTIFICATES/ca.crt"} "$@" 2>&1
}

log_in() {
  answer=$(ask "$SERVICE" ping) || true
  if [ "$answer" != PONG ]; then echo "$SERVICE: ${answer:-no answer}"; return 1; fi
  has_server='' own_key=$database:
  if [ -n "$(declared all-keys)" ]; then own_key=any; fi
  for peer in $PEERS; do
    case $peer in *:6379) answer=$(ask "$peer" exists "$own_key") ;; *) answer=$(ask "$peer" ping) ;; esac || true
    case $answer in *WRONGPASS* | *NOAUTH* | *NOPERM*) echo "$peer: $answer"; return 1 ;; [01]) has_server=yes ;; esac
  done
  # A Sentinel also accepts a login that waits for a restore.
  if [ "${SERVICE#*:}" != 6379 ] && [ -z "$has_server" ]; then echo 'No server answers.'; return 1; fi
}

# With `xx`, the command writes nothing, because that key does not exist. With Sentinel, one server has to accept it.
try_writing() {
  case $SERVICE in *:6379) servers=$SERVICE ;; *) servers=$PEERS ;; esac
  refused=
  for peer in $servers; do
    case $peer in *:6379) answer=$(ask "$peer" set "$database:cdk8s-stateful-absent" 1 xx) || true ;; *) continue ;; esac
    case $answer in
      '') return 0 ;;
      OOM* | MISCONF* | NOREPLICAS*) refused="$peer: $answer" ;;
      READONLY*) refused=${refused:-$peer: $answer} ;;
    esac
  done
  echo "$refused"
  [ -z "$refused" ]
}
check_logins
