# Two loops beside a Sentinel. Both take the address of the primary from the replication link of this pod's server,
# because DNS may still have that of a deleted pod.
#
# Uses the variables me and replicas, and the function sentinel.

# In milliseconds. Sentinel counts the primary as down after the short timeout if this pod cannot reach it either, and
# otherwise after the long one, which is its default. An unusual silence is longer than its ping period.
short_timeout=5000 long_timeout=30000 unusual_silence=1500

# query_link ADDRESS prints the replication state of the server at this address, and its connection to a primary.
query_link() {
  printf '%s\n' 'info replication' 'client list type master' | send_command "$1" 6379
}

# Prints `none` while there is no primary, and nothing if the server does not answer.
primary_address() {
  query_link 127.0.0.1 |
    sed -n 's/^role:master$/127.0.0.1:6379/p; s/^id=[0-9]* addr=\([^ ]*\).*/\1/p; s/^master_link_status:down$/none/p'
}

# tell_primary FILE keeps the address in a file, for proxy.sh. The file is empty while there is no primary.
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

# Prints the primary that Sentinel knows, its timeout, and for how long it has had no answer of a primary at that name.
query_silence() {
  sentinel master | awk '
    NR % 2 { name = $0; next }
    { values[name] = $0 }
    END {
      silence = values[values["role-reported"] == "slave" ? "role-reported-time" : "last-ok-ping-reply"]
      print values["ip"], values["down-after-milliseconds"], silence
    }'
}

# source_of ADDRESS prints the name of the server that the one at this address follows, and the address of a working link.
source_of() {
  query_link "$1" | sed -n 's/^master_host://p; s/^id=[0-9]* addr=\([^ ]*\):[0-9]* .*/\1/p' | tr -d '[]'
}

# still_serves HOST succeeds if this pod's server is that host or gets its writes, and the host answers as a primary. A
# replica that has missed a failover gets them through the former primary, until Sentinel corrects it after 30 seconds.
still_serves() (
  name=$me address=127.0.0.1 links=0
  until [ "$name" = "$1" ]; do
    link=$(source_of "$address")
    set -- "$1" $link
    [ "$#" = 3 ] && [ "$links" -lt "$replicas" ] || return
    name=$2 address=$3 links=$((links + 1))
  done
  [ "$(printf '%s\n' ping role | send_command "$address" 6379 | grep -cx -e PONG -e master)" = 2 ]
)

# Sentinel does not fence a primary that it replaces: the replicas that are not promoted go on confirming its writes,
# which are then lost. So its timeout is extended while the primary answers at the address of the link, and shortened
# when it does not. If this loop gets too little CPU, a failover is late rather than wrong.
adjust_timeout() {
  while sleep 1; do
    answer=$(query_silence)
    set -- $answer
    if [ "$#" != 3 ]; then continue; fi
    wanted=$short_timeout
    if [ "$3" -le "$unusual_silence" ] || still_serves "$1"; then wanted=$((long_timeout + $3 - $3 % short_timeout)); fi
    if [ "$wanted" != "$2" ]; then sentinel set down-after-milliseconds "$wanted" > /dev/null; fi
  done
}
