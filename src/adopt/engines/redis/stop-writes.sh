#!/bin/sh
# Makes all claims equal, and complete. A paused server answers no write until it stops, or for an hour if the step is
# given up. Pods that are not ready are left out: they copy the first one when they start. With an argument, it also
# passes if none is ready: the rollback has to work from servers that do not start.
# Values: pods; first, the pod that becomes the primary; data, the data folder; aof_enabled, 1 or 0; sentinel_port and
# primary_name, both empty without Sentinel.
set -eu
#include servers.sh

#include count-keys.sh

ready='' waiting=''
for pod in $pods; do
  state=$(k get pod "$pod" --ignore-not-found \
    -o 'jsonpath={.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}')
  case $state in True) ready="$ready $pod" ;; False) waiting=$pod ;; esac
done
if [ -z "$ready" ] && [ -n "$waiting" ] && [ "$#" = 0 ]; then
  fail "$waiting is not ready, so its latest writes cannot be saved. Wait for it."
fi
if [ -z "$ready" ]; then echo 'No server is ready, so the files stay as they are.'; exit 0; fi
case "$ready " in " $first "*) ;; *) fail "$first is not ready, and it will be the primary. Wait for it." ;; esac
primary=$(for each in $ready; do if [ "$(field "$each" replication role)" = master ]; then echo "$each"; fi; done)
[ "$(echo "$primary" | wc -w)" -eq 1 ] || fail "There has to be one primary, and there are: $primary"
if [ -n "$sentinel_port" ]; then
  # Otherwise a Sentinel would open another primary while the pods stop.
  for each in $ready; do
    answer=$(at "$each" "$sentinel_port" 26379 sentinel remove "$primary_name")
    case $answer in OK | *'No such master'*) ;; *) fail "The Sentinel of $each answers: $answer" ;; esac
  done
fi
must "$primary" client pause 3600000 write
offset=$(field "$primary" replication master_repl_offset)
for each in $ready; do
  if [ "$each" != "$primary" ]; then
    until [ "$(field "$each" replication master_repl_offset)" -ge "$offset" ]; do echo "$each is behind."; sleep 1; done
  fi
  if [ "$aof_enabled" = 0 ]; then
    while [ "$(field "$each" persistence rdb_bgsave_in_progress)" = 1 ]; do sleep 1; done
    must "$each" save
  fi
done
keys=$(ask "$primary" info keyspace)
case $keys in *Keyspace*) ;; *) fail "$primary does not tell its keys." ;; esac
echo "$keys" | count_keys |
  k exec -i "$first" -c "$product" -- sh -c 'cd "$1" 2> /dev/null || cd /data; cat > keys-when-stopped' sh "$data"
echo "Writes have stopped at offset $offset."
