# Prints a mark for a database that has no identifier of its own. See backup-history.sh.

new_mark() { echo "history_$(head -c 32 /dev/urandom | sha256sum | cut -c 1-16)"; }
