#!/bin/bash
# The functions of record.ts for Valkey. No server has a TCP port.

cli() { valkey-cli -e -s socket "$@"; }
start() {
  printf '%s\n' 'port 0' 'unixsocket socket' "${@/=/ }" | valkey-server - > log 2>&1 &
  until cli ping > /dev/null 2>&1; do kill -0 "$!" || return; sleep 0.05; done
}
stop() { kill -KILL "$!"; wait; }
starts() { start "$@" && stop; }

# The server does not list types and ranges, but names them in its errors. The second line ends it in any case.
error_for() { printf '%s\n' "$1 $2" 'no-such-setting 1' | valkey-server - 2>&1 | tail -n 1; }
range_of() {
  for value in -1000 0 9223372036854775807; do error_for "$1" "$value"; done |
    sed -nE 's/.* between (-?[0-9]+) and (-?[0-9]+) inclusive/\1 \2/p' | head -n 1
}

parameters() {
  start
  cli config get '*' | sed -n '1~2p' > names
  stop
  # CONFIG GET leaves out directives, and settings that are only tolerated.
  printf '%s\n' include loadmodule rename-command user sentinel list-max-ziplist-{entries,value} \
    lua-replicate-commands io-threads-do-reads dynamic-hz events-per-io-thread | sort -u - names | while read -r name; do
    error=$(error_for "$name" wrong)
    case $error in
      *"'yes' or 'no'") echo "$name enum yes,no" ;;
      *'one of the following: '*) values=${error#*: }; echo "$name enum ${values// /}" ;;
      *'into an integer') echo "$name integer $(range_of "$name")" ;;
      *'a memory value') echo "$name memory $(range_of "$name")" ;;
      *) echo "$name string" ;;
    esac
  done
}
