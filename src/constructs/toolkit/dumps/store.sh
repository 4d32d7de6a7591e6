# The beginning of the scripts that run rclone.
#
# Variables: STORE (the bucket and the folder), and the settings of the remote `store`.

set -eu
store=store:$STORE
# Strip the trailing newline that Secrets made from files often have.
for name in $(env | sed -n 's/^\(RCLONE_CONFIG_STORE_[A-Z0-9_]*\)=.*/\1/p'); do
  eval "export $name=\"\$(printf %s \"\${$name:-}\" | tr -d '\\r')\""
done

# PID 1 ignores SIGTERM unless it has a handler, and a shell runs the handler only during `wait`.
trap 'exit 143' TERM
copy() { rclone --config= --verbose copy "$@" & wait "$!"; }
