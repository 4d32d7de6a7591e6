#!/bin/sh
# Starts the server, as primary or replica. Arguments: settings of the server.

. "$(dirname "$0")/library.sh"
#include member.sh

# Prints EPOCH PRIMARY FLAGS from the Sentinel of each other server and of each argument, highest epoch first. The flag
# `silent` is added if the primary has not answered that Sentinel in the last two seconds.
sentinel_views() {
  for each in "$@" $(other_hosts); do
    send_command "$each" 26379 sentinel master "$primary_name" | awk '
      NR % 2 { name = $0; next }
      { values[name] = $0 }
      END {
        is_silent = values["runid"] == "" || values["last-ok-ping-reply"] + 0 > 2000
        print values["config-epoch"], values["ip"], values["flags"] (is_silent ? ",silent" : "")
      }'
  done | grep " $DATABASE-[0-9]*\.$SERVICE " | sort -rn
}
newest_primary() { head -n 1 | cut -d ' ' -f 2; }

all_are_new() {
  for each in $(other_hosts); do [ "$(send_command "$each" "$waiting_port" ping)" = PONG ] || return 1; done
}

is_scaled_away() { pod=${1%%.*}; [ "${pod##*-}" -ge "$replicas" ]; }

last=
log_once() {
  if [ "$1" != "$last" ]; then echo "$1" >&2; fi
  last=$1
}

# For a former primary: resumes as the primary, or follows its successor. A failover may be under way before other
# Sentinels see it, so a majority has to reach this server three times in a row. A Sentinel that still calls the address
# of the last pod reports no fault for five seconds, and then replaces the primary.
rejoin() {
  healthy_rounds=0
  until [ "$healthy_rounds" = 3 ]; do
    pause
    known=$(sentinel_views 127.0.0.1)
    primary=$(echo "$known" | newest_primary)
    if [ -n "$primary" ] && [ "$primary" != "$me" ]; then break; fi
    healthy_rounds=$((healthy_rounds + 1))
    if echo "$known" | grep -qE 'o_down|failover_in_progress' || [ "$(echo "$known" | grep -c " $me master$")" -le "$((replicas / 2))" ]; then healthy_rounds=0; fi
  done
  if [ "$primary" = "$me" ]; then set -- no one; else set -- "$primary" 6379; fi
  until [ "$(send_command 127.0.0.1 6379 replicaof "$@")" = OK ]; do pause; done
}

# Seconds that a restarted replica waits for the primary to return.
primary_timeout=300

# A restarted replica has lost its replication offset, so Sentinel could elect it although it is hours behind. It
# becomes eligible once it has caught up, or when the primary has lost its data, stays away, or was scaled away.
allow_election() {
  waited=0
  if is_scaled_away "$primary"; then waited=$((primary_timeout - 10)); fi
  until send_command 127.0.0.1 6379 info replication | grep -qxE 'role:master|master_link_status:up'; do
    waited=$((waited + 1))
    if [ ! -e "$DATA/empty" ] && { [ "$waited" -gt "$primary_timeout" ] || [ "$(send_command "$primary" "$waiting_port" ping)" = PONG ]; }; then break; fi
    pause
  done
  rm -f "$DATA/empty"
  configure replica-priority 100
}

has_replica() { send_command 127.0.0.1 6379 info replication | grep -q state=online; }
# A single server has no replicas to wait for. The kubelet updates the file within a minute or two.
adjust_required_replicas() {
  while sleep 5; do
    case $required,$(cat "$replicas_file") in
      1,1) required=0 ;;
      0,1 | 1,*) continue ;;
      *) if has_replica; then required=1; else continue; fi ;;
    esac
    configure min-replicas-to-write "$required"
  done
}

waiting=
if [ ! -e "$DATA/primary" ]; then
  touch "$DATA/empty"
  { listen_settings "$waiting_port"; printf '%s\n' 'save ""' 'dir /tmp' 'loglevel warning'; } | "$server" - &
  waiting=$!
fi
while true; do
  primary=$(sentinel_views | newest_primary)
  if [ -n "$primary" ] && [ "$primary" != "$me" ]; then break; fi
  if [ -e "$DATA/primary" ]; then
    # No other Sentinel names another primary. Use the last one that the local Sentinel saved.
    if [ -z "$primary" ]; then primary=$(sed -n 's/^sentinel monitor [^ ]* \([^ ]*\) .*/\1/p' "$DATA/sentinel.conf" 2> /dev/null || true); fi
    if [ -z "$primary" ]; then primary=$(cat "$DATA/primary"); fi
    break
  elif [ -n "$primary" ]; then
    log_once "The data of this server is lost, and it was the primary. It waits until another has taken over. If that does not happen, ask one that has data: kubectl exec POD -c sentinel -- sh $here/take-over.sh"
  elif [ "$POD_NAME" = "$DATABASE-0" ] && all_are_new; then
    echo 'All servers are new: this is the first primary.'
    primary=$me
    break
  else
    log_once 'This server is new. It waits for one that has data, or until all servers are there and new.'
  fi
  pause
done
if [ -n "$waiting" ]; then
  kill "$waiting"
  wait "$waiting" || true
fi

is_only_server() { [ "$replicas" = 1 ] && [ "$POD_NAME" = "$DATABASE-0" ]; }
if is_only_server && [ "$primary" != "$me" ] && [ -z "$(send_command "$primary" 6379 ping)" ]; then
  if [ -e "$DATA/empty" ]; then
    echo "This is the only server, and it never got the data of $primary." \
      "Scale up again. To start empty, delete the claim and the pod." >&2
    exit 1
  fi
  echo "The primary $primary was scaled away without handing over, so this server takes over." \
    "Its last writes may be only on its claim." >&2
  primary=$me
fi

# A former primary may have been replaced. Until that is known it replicates from a closed port, so it accepts no writes
# and serves no replicas.
follows=
if [ "$primary" != "$me" ]; then
  follows="$primary 6379"
elif [ -e "$DATA/primary" ] && [ "$replicas" -gt 1 ]; then
  log_once "This server was the primary. It stays closed until a majority agrees that it still is. If that does not happen, ask another that has data: kubectl exec POD -c sentinel -- sh $here/take-over.sh"
  # With its own port, the server would block on its own TLS handshake until Sentinel replaces it.
  follows='127.0.0.1 1'
  rejoin &
fi
case " $* " in
  *-priority' '*) priority= ;;
  *) priority='replica-priority 0'; allow_election & ;;
esac
# A primary without replicas may have been replaced, so it refuses writes.
required=0
if [ "$replicas" -gt 1 ]; then required=1; fi
case " $* " in *' --min-replicas-to-write '*) ;; *) adjust_required_replicas & ;; esac
run_member "$(printf '%s\n' "$priority" "min-replicas-to-write $required" "${follows:+replicaof $follows}")" "$@"
