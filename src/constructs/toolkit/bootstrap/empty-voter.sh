# await_other_voters OVERRIDE holds back a voting server without data. It cannot know whether the cluster is new or its
# volume was lost. In the second case its vote could elect a server that lacks committed writes, and the others would
# then drop them. So it waits until all other voters are empty too (is_founder=yes), or until they have a leader without
# it (is_founder=no). An administrator ends the wait by creating the file OVERRIDE.
#
# Variables: POD_NAME, `others` (host names of the other voters). Functions: `have_leader` gets the hosts that are not
# known to be empty. `announce_empty` sends "empty POD" to clients of empty_port until the first election, because other
# voters may need the answer until then. Needs refuse.sh.
# Also uses the function clear_refusal.

#include ../../scripts/library/has-waited.sh
#include may-found.sh

await_other_voters() {
  override=$1
  announce_empty &
  # PID 1 ignores SIGTERM unless it has a handler.
  trap 'exit 143' TERM
  is_founder=
  while [ -z "$is_founder" ]; do
    unknown='' silent=''
    for host in $others; do
      # The timeout of BusyBox ends only the process that it has started.
      answer=$(timeout 3 bash -c 'exec head -n 1 < "/dev/tcp/$0/$1"' "$host" "$empty_port" 2> /dev/null) || true
      # DNS may lead to another pod, which must not count twice.
      peer=${host%%.*}
      if [ "$answer" != "empty $peer" ]; then unknown="$unknown $host" silent="${silent:+$silent }$peer"; fi
    done
    if [ -e "$override" ] || { [ -z "$unknown" ] && may_found; }; then
      is_founder=yes
    elif have_leader $unknown; then
      is_founder=no
    else
      if has_waited 45 && [ -n "$unknown" ]; then refuse empty-voter; fi
      sleep 1
    fi
  done
  clear_refusal
}
