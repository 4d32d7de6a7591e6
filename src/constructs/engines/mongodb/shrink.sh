#!/bin/bash
# shrink.sh REPLICAS removes the members beyond that number while they still run. It comes before a scale-down that
# leaves no majority, because nobody could remove them afterwards.
#
# Variables: those of shrink.js, and CERTIFICATES (empty without encryption).

set -eu
#include tls-options.sh
case ${1:-} in '' | 0* | *[!0-9]*)
  echo "No member was removed. Name the number of servers that stay, such as: $0 1" >&2
  exit 2
  ;;
esac
export REPLICAS=$1

for _ in $(seq 20); do
  if timeout 120 mongosh --quiet --nodb "$(dirname "$0")/shrink.js"; then
    echo "Now lower replicas to $REPLICAS. If a removed server restarts before that, it joins again."
    exit 0
  fi
  sleep 2
done
echo "Not all members were removed: do not lower replicas. Run this again when all servers are ready." >&2
exit 1
