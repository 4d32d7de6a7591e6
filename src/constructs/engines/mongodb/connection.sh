# Connects a backup or a restore to the replica set. The including script writes /tmp/script.js.
#
# Variables: NAME (of the replica set), HOST, PASSWORD (of root), CERTIFICATES (empty without encryption), FOLDER.

set -euo pipefail
umask 077
#include address.sh
run_script() { mongosh --quiet --nodb /tmp/script.js; }

# Pass the password as YAML through a pipe: arguments show in the process list.
escaped=${PASSWORD//\\/\\\\}
escaped=${escaped//\"/\\\"}
escaped=${escaped//$'\n'/\\n}
tool() { "$@" --username=root --config=<(printf 'password: "%s"\n' "$escaped"); }
