#!/bin/sh
# Each function stub_NAME is the program NAME of a sandbox, with dashes for underscores.

hang() { exec /bin/sleep 60; }
decide() { echo "$*" > /decision; hang; }
# A call that no stub knows must not count as a peer that does not answer.
unknown() { decide unknown "$0" "$(echo "$*" | tr '\n' ' ')"; }
effect() { echo "$*" >> /tmp/effects; }
# answer KEY prints a text of the model, and fails if there is none.
answer() {
  echo "$1" >> /tmp/asked
  [ -e "/tmp/answers/$1" ] || return
  while IFS= read -r line; do printf '%s\n' "$line"; done < "/tmp/answers/$1"
}
run_until_stopped() { trap '/bin/rm /tmp/running; exit 0' TERM; : > /tmp/running; /bin/sleep 60 & wait; }

stub_sync() { :; }
stub_timeout() { shift; exec "$@"; }
stub_id() { echo mysql; }
stub_cat() { if [ "$*" = /proc/sys/kernel/random/uuid ]; then answer uuid; else exec /bin/cat "$@"; fi; }

# A script has waited a minute at its second look at the clock. Only forms that keep times have the answer `now`.
stub_date() {
  now=$(answer now || echo 1800000000)
  if [ -e /tmp/clock ]; then echo $((now + $(answer waited || echo 60))); else echo "$now"; fi
  : > /tmp/clock
}

# Loops in the background stand still. The main one has decided to wait when it has used up its rounds.
stub_sleep() {
  case $1 in 0.*) exec /bin/sleep 0.002 ;; esac
  if [ "$PPID" != "$MAIN" ]; then hang; fi
  echo >> /tmp/rounds
  if [ "$(wc -l < /tmp/rounds)" -gt "$(answer rounds || echo 0)" ]; then decide waits; fi
  if file=$(answer deleted); then /bin/rm -f "$file"; fi
}
