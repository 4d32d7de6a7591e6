#!/bin/bash
# Tries each declared login: it opens the virtual host in AMQP 0-9-1, for which the image has no client. Users are the
# same on all servers. https://www.rabbitmq.com/amqp-0-9-1-reference
#
# Variables: HOST, PORT, TLS_PORT, CERTIFICATES (empty without encryption).

set -eu
export LC_ALL=C
#include ../../toolkit/logins/check-logins.sh

# All data are in hexadecimal, because a variable cannot hold a zero byte.
to_hex() { od -An -v -tx1 | tr -d ' \n'; }
from_hex() { printf %b "$(sed 's/../\\x&/g')"; }
hex_of() { printf %s "$1" | to_hex; }
short_string() { printf '%02x%s' $((${#1} / 2)) "$1"; }
long_string() { printf '%08x%s' $((${#1} / 2)) "$1"; }
# method ID ARGUMENTS prints a frame of the class Connection.
method() { printf '010000%sce' "$(long_string "000a$1$2")"; }

# The header, Start-Ok, Tune-Ok, Open and Close. None depends on an answer.
requests() {
  printf '%s00000901' "$(hex_of AMQP)"
  response=00$(hex_of "$user")00$(hex_of "$password")
  method 000b "00000000$(short_string "$(hex_of PLAIN)")$(long_string "$response")$(short_string "$(hex_of en_US)")"
  method 001f 0001000020000000
  method 0028 "$(short_string "$(hex_of "$database")")0000"
  method 0032 00c80000000000
}

exchange() {
  # A CA that the database issues is missing until all servers have its certificate.
  if [ -e "$CERTIFICATES/ca.crt" ]; then
    timeout 10 openssl s_client -quiet -verify_quiet -verify_return_error -CAfile "$CERTIFICATES/ca.crt" -connect "$HOST:$TLS_PORT"
  else
    timeout 10 bash -c 'exec 3<> "/dev/tcp/$HOST/$PORT" && cat >&3 && cat <&3'
  fi
}

log_in() {
  answer=$(requests | from_hex | exchange | to_hex)
  case $answer in
    *"$(method 0029 00)"*) return 0 ;;
    *"000a001e"*) echo 'The user may not open this virtual host.' ;;
    ?*) echo 'The server rejects the password.' ;;
    *) echo "$HOST does not answer." ;;
  esac
  return 1
}
check_logins
