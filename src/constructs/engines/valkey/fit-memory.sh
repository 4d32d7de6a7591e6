# fit_memory keeps a server that evicts any key within the memory limit of its container. `maxmemory` does not count
# fragmentation: if the size of the values changes, each old key that is still used keeps a page that new values cannot
# use. So this lowers `maxmemory` for as long as there are such pages. `activedefrag` is not in every build of the server.
# Needs common.sh.
# Also uses the functions read_password, send_command and use_password.

# wanted_maxmemory LIMIT CONFIGURED reads INFO MEMORY. All data can be replaced between two rounds, so they count twice,
# unless the configured value leaves no room for that. It prints nothing for a change of less than a 64th of the limit.
wanted_maxmemory() {
  awk -F : -v limit="$1" -v configured="$2" '
    { info[$1] = $2 }
    END {
      if (info["maxmemory_policy"] !~ /^allkeys-/) exit
      wanted = 0.95 * limit - (info["allocator_resident"] - info["used_memory"])
      if (2 * configured <= limit) wanted /= 2
      if (wanted < limit / 16) wanted = limit / 16
      if (wanted > configured) wanted = configured
      change = wanted - info["maxmemory"]
      if (change && (wanted == configured || change ^ 2 > (limit / 64) ^ 2)) printf "%.0f\n", wanted
    }'
}

fit_memory() {
  set +e
  written=''
  while sleep 1; do
    # Of cgroup v2 or v1. A pod can be resized while it runs.
    limit=$(grep -hsx '[0-9]*' /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes)
    [ -n "$limit" ] || return
    info=$(send_command 127.0.0.1 6379 info memory)
    present=$(echo "$info" | sed -n 's/^maxmemory://p')
    if [ -z "$present" ]; then use_password "$(read_password)"; continue; fi
    # An administrator may have set another value. A command that has timed out may have been applied, or not.
    case " $written " in *" $present "*) ;; *) configured=$present ;; esac
    wanted=$(echo "$info" | wanted_maxmemory "$limit" "$configured")
    written="$present $wanted"
    [ -n "$wanted" ] || continue
    if [ "$present" = "$configured" ]; then echo 'The memory is fragmented. Lowering maxmemory until that ends.'; fi
    printf '%s\n' "config set maxmemory $wanted" 'memory purge' | send_command 127.0.0.1 6379 > /dev/null
  done
}
