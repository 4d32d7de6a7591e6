# `join_or_found VOLUME COMMAND...` is for a server that finds its peers by itself. If the volume is empty, it exits,
# unless the server may found a database, or the command shows that another server is ready. Any file counts, because
# a setting can move the data within the volume.

#include ../../scripts/library/refuse.sh
#include may-found.sh
join_or_found() {
  for entry in "$1"/*; do
    if [ -e "$entry" ] && [ "$entry" != "$1/lost+found" ]; then return 0; fi
  done
  shift
  if may_found 2> /dev/null; then return 0; fi
  clear_refusal
  for _ in 1 2 3 4 5; do
    if "$@"; then return 0; fi
    sleep 2
  done
  refuse nobody-to-join
  exit 1
}
