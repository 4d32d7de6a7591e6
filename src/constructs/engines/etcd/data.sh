# The beginning of the init containers.
#
# Values: data_folder.

# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 143' TERM
cd "$data_folder"
has_data() { ls data/member/wal/*.wal > /dev/null 2>&1; }
