#!/bin/sh
# enter.sh COMMAND... runs the command with the present folder as its root, and prints its decision. It is the first
# process of its namespace, so all others end with it.

set -e
mount --no-mtab --bind -o ro /usr usr
mount --no-mtab --bind /dev/null dev/null
# shellcheck disable=SC2016
exec chroot . sh -c '
  (PATH=/stubs:/usr/bin sh -c "export MAIN=\$\$; exec \"\$@\"" - "$@" > /tmp/log 2>&1; echo "exits $?" > /decision) &
  read -r decision < /decision
  echo "$decision"' - "$@"
