# Needs refuse.sh. The beginning of the init containers.
#
# Values: data_folder.

#include ../../toolkit/bootstrap/refuse-other-data.sh
# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 143' TERM
cd "$data_folder"
has_data() { ls data/member/wal/*.wal > /dev/null 2>&1; }
# The official image keeps its data in NAME.etcd, or usually at the root of the volume. Only our members write `listed`.
has_data || [ -e listed ] ||
  refuse_other_data "$data_folder" 'member/wal/*.wal' "$data_folder/inbox/" "$data_folder/restoring/"
