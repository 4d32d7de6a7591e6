# require_space DIRECTORY ends a readiness probe if the volume is full. Servers extend their files by up to 4 MiB, so
# less than that counts as nothing. The refusal does not go to the termination log, where it would outlast its cause.

require_space() {
  if df -Pk "$1" | awk 'NR == 2 && $2 > 0 && $4 < 4096 { exit 1 }'; then return 0; fi
  refuse() { printf '%s\n' "$1" >&2; }
  refuse volume-full
  exit 1
}
