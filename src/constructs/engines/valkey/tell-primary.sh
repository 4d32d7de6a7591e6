# tell_primary FILE keeps the address of the primary in a file, for proxy.sh. A replica gives the address of its own
# connection, because DNS may still have that of a deleted pod. The file is empty while there is no primary.

primary_address() {
  printf '%s\n' 'info replication' 'client list type master' | send_command 127.0.0.1 6379 |
    sed -n 's/^role:master$/127.0.0.1:6379/p; s/^id=[0-9]* addr=\([^ ]*\).*/\1/p; s/^master_link_status:down$/none/p'
}

tell_primary() {
  told=
  while sleep 1; do
    address=$(primary_address)
    # A server that is busy gives no answer, which is no reason to end connections.
    if [ -z "$address" ] || [ "$address" = "$told" ]; then continue; fi
    echo "$address" | sed '/none/d' | save "$1"
    told=$address
  done
}
