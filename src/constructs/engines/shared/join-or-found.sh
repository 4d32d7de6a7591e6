# `join_or_found COMMAND...` is for an empty server that finds its peers by itself. It exits, unless the server may
# found a database, or the command shows that another server is ready.

#include refuse.sh
#include may-found.sh
join_or_found() {
  if may_found 2> /dev/null; then return 0; fi
  clear_refusal
  for _ in 1 2 3 4 5; do
    if "$@"; then return 0; fi
    sleep 2
  done
  refuse nobody-to-join
  exit 1
}
