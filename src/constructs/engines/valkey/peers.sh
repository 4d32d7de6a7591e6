# The accounts of a server or Sentinel that has peers.
#
# Uses the variables latest, password and tab, and the functions declared, other_hosts, quote and send_command.

# saved_users FILE prints the users of the last start whose passwords have not arrived.
saved_users() {
  missing=$(declared login | while IFS=$tab read -r user _ key; do [ -e "/accounts/$key" ] || echo "$user"; done)
  for_missing='index("\n" ENVIRON["missing"] "\n", "\n" $2 "\n")'
  grep -s '^user ' "$1" | missing=$missing awk "$for_missing"
}

# change_password PORT COMMAND... sends a changed password of the servers to each command, as its last argument. It
# fails until all other pods accept that password: the kubelet updates their files at different times.
sent=$password
change_password() {
  if [ "${latest:-$sent}" = "$sent" ]; then return 0; fi
  for each in $(other_hosts); do
    if (use_password "$latest"; send_command "$each" 6379 ping; send_command "$each" 26379 ping) | grep -q NOAUTH; then
      return 1
    fi
  done
  own_port=$1
  shift
  for command; do
    [ "$(printf '%s %s\n' "$command" "$(quote "$latest")" | send_command 127.0.0.1 "$own_port")" = OK ] || return 1
  done
  sent=$latest
  echo 'The new password is in force. The old one is valid until this container restarts.'
}
