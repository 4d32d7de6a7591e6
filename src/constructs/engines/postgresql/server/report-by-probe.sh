# Needs nothing. report_by_probe FILE ends a readiness probe with the refusal in that file, once in a minute. A pod
# without a token can report only so: the failure makes an event, and the pod stays ready.

report_by_probe() {
  if [ ! -s "$1" ]; then return 0; fi
  now=$(date +%s)
  reported=$(cat /dev/shm/reported-at 2> /dev/null) || true
  if [ $((now - ${reported:-0})) -ge 60 ] && echo "$now" > /dev/shm/reported-at; then
    cat "$1" >&2
    exit 1
  fi
}
