# What a server with Sentinel can learn about the others. These functions only print. Each answer has to name its
# sender, because DNS may lead to another pod.
#
# Uses the variables DATA, DATABASE, SERVICE and primary_name, and the functions first_epoch, is_waiting and
# other_hosts.

# The last view of this pod's Sentinel. It can be newer than that of each Sentinel that runs.
saved_view() {
  if [ ! -e "$DATA/primary" ] || [ ! -e "$DATA/sentinel.conf" ]; then return 0; fi
  awk 'BEGIN { epoch = 0 } $2 == "monitor" { host = $4 } $2 == "config-epoch" { epoch = $4 }
    END { print epoch, host, "saved" }' "$DATA/sentinel.conf"
}

# view_of HOST prints EPOCH PRIMARY FLAGS HOST. The flag `silent` says that the primary has not answered lately, and
# `patient` that the Sentinel nevertheless waits: see adjust_timeout in watch-primary.sh.
view_of() {
  [ "$1" = 127.0.0.1 ] || send_command "$1" 26379 sentinel config get announce-ip | grep -qxF -e "$1" || return 0
  send_command "$1" 26379 sentinel master "$primary_name" | awk -v sender="$1" '
    NR % 2 { name = $0; next }
    { values[name] = $0 }
    END {
      is_silent = values["runid"] == "" || values["last-ok-ping-reply"] + 0 > 2000
      is_patient = values["down-after-milliseconds"] - values["last-ok-ping-reply"] > 5000
      print values["config-epoch"], values["ip"], values["flags"] (is_silent ? ",silent" (is_patient ? ",patient" : "") : ""), sender
    }'
}

# query_all_views OWN_VIEW prints the views, the highest epoch first.
query_all_views() {
  { echo "$1"; for each in $(other_hosts); do view_of "$each"; done; } | grep " $DATABASE-[0-9]*\.$SERVICE " |
    sort -s -k 1,1rn
}
# query_views OWN_VIEW leaves out those of an earlier history.
query_views() { query_all_views "$1" | awk -v first="$(first_epoch)" '$1 + 0 >= first + 0'; }

# state_of HOST prints a state of start.sh, or `silent`. A fenced server follows no pod, and counts as eligible.
state_of() {
  if is_waiting "$1"; then echo waiting; return; fi
  if ! send_command "$1" 6379 config get replica-announce-ip | grep -qxF -e "$1"; then echo silent; return; fi
  case $(send_command "$1" 6379 info replication) in
    *role:master*) echo primary ;;
    *"master_host:$DATABASE-"*slave_priority:0*) echo ineligible ;;
    *) echo eligible ;;
  esac
}
query_peers() { other_hosts | while read -r each; do echo "$each $(state_of "$each")"; done; }

# Prints ROLE MIN_REPLICAS MAX_LAG FOLLOWERS of the server in this pod. A follower may be a second later than the server
# allows, so that one late answer closes no fence.
query_writes() {
  printf '%s\n' 'config get min-replicas-*' 'info replication' | send_command 127.0.0.1 6379 | awk '
    previous == "min-replicas-to-write" { required = $0 }
    previous == "min-replicas-max-lag" { max_lag = $0 }
    /^role:/ { role = substr($0, 6) }
    /^slave[0-9]*:.*state=online/ { lag = $0; sub(/.*,lag=/, "", lag); if (lag + 0 <= max_lag + 1) followers++ }
    { previous = $0 }
    END { print role, required, max_lag, followers + 0 }'
}

is_loading() { send_command "$1" 6379 ping | grep -q LOADING; }

# The append-only file has no replication offset, so restarted servers compare the times of their last writes to it, in
# milliseconds. They publish the time in a setting that has no effect without syslog.
read_last_write() {
  if [ -e "$DATA/empty" ]; then echo 0; return; fi
  { echo 0; stat -c '%Y %y' "$DATA"/appendonlydir/*.incr.aof "$DATA/appendonly.aof" 2> /dev/null; } |
    sed 's/ [^.]*\.\(...\).*/\1/' | sort -n | tail -n 1
}

# query_last_writes PRIMARY prints HOST TIME for each other replica, without the time if it does not answer.
query_last_writes() {
  other_hosts | grep -vxF "$1" | while read -r each; do
    is_waiting "$each" || echo "$each $(send_command "$each" 6379 config get syslog-ident | sed -n "s/^$each@//p")"
  done
}
