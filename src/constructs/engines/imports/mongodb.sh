#!/bin/bash
# Imports an archive of mongodump, or a server, into an empty replica set. Only the collections of the chosen databases
# are read. Users, roles and the oplog are not, so nothing in an archive acts with the privileges of root.
#
# Variables: those of steps.sh and ../mongodb/connection.sh.

#include ../mongodb/connection.sh
#include steps.sh

cat > /tmp/script.js << 'END'
#include ../mongodb/connect.js
#include mongodb.js
END
cat > /tmp/source.js << 'END'
#include mongodb-source.js
END
#include ../mongodb/attempt.sh

# An archive begins with this signature, and ends with these bytes.
list_dumped() {
  [ "$signature" = 6de29981 ] && ending=$(print_file | tail -c 4 | first_bytes) && [ "$ending" = ffffffff ] || return
  print_file | head -c 32M > /tmp/prelude || true
  STEP=list run_script
}

# The database in a URL is also the one that knows the user, unless an option names another. With SRV, that is admin.
source_url() {
  local options=$url_options home=${url_database:-admin}
  if [ "$url_scheme" != mongodb ]; then home='admin'; fi
  if [[ -n $url_user && ${options,,} != *authsource=* ]]; then
    options+="&authSource=$(printf %s "$home" | od -An -v -tx1 | tr -d '\n' | tr ' ' %)"
  fi
  if [ -n "$authority" ]; then options+="&tls=true&tlsCAFile=$authority"; fi
  echo "$url_scheme://$url_hosts/?${options#&}"
}

dump_server() {
  mongodump "--uri=$(source_url)" ${url_user:+"--username=$url_user"} --config=<(print_password "$url_password") \
    "--db=$source_database" --archive "$@"
}

# Prints the collections that cannot be read, and writes the prelude of the others. mongodump reads older servers than
# mongosh does, so only its failure counts.
inspect_server() {
  local excluded=()
  found=$(SOURCE=$source_database SOURCE_URL=$(source_url) SOURCE_USER=$url_user SOURCE_PASSWORD=$url_password \
    mongosh --quiet --nodb /tmp/source.js 2> /dev/null) || found=0
  warn_of_size "${found%%$'\n'*}"
  while IFS= read -r name; do
    echo "$name: the user of the URL lacks find or listIndexes"
    excluded+=("--excludeCollection=$name")
  done < <(sed 1d <<< "$found")
  dump_server "${excluded[@]}" 2> "$work/errors" | head -c 32M > /tmp/prelude || true
  if [ ! -s /tmp/prelude ]; then cat "$work/errors" >&2; return 1; fi
}

try_collections() { tool mongorestore --uri="$ADDRESS" --stopOnError --drop "--db=$database" "$@" > "$work/errors" 2>&1; }

# mongorestore builds the indexes last, and stops at its first error. So it first tries them without documents.
check_database() {
  if [ "$INITIAL_DATA" = server ]; then inspect_server; fi
  mkdir "$work/trial"
  SOURCE=$source_database TRIAL=$work/trial STEP=writeTrial run_script > "$work/collections"
  try_collections "$work/trial" || while read -r number name; do
    if try_collections "$work/trial/$number.bson" < /dev/null; then continue; fi
    echo "$name: $(sed -n 's/.*Failed: [^(]*(/(/p; s/.*Failed: //p' "$work/errors")"
  done < "$work/collections"
  STEP=deleteData run_script
}

import_database() {
  from="${source_database//\*/\\*}.*"
  if [ "$INITIAL_DATA" = server ]; then dump_server; else print_file; fi |
    tool mongorestore --uri="$ADDRESS" --stopOnError --archive "--nsInclude=$from" "--nsFrom=$from" "--nsTo=$database.*"
}

count_imported() { DATABASE=$database STEP=count run_script; }
begin_import() { begin_attempt; }
abandon_import() { STEP=abandon run_script; }
# The declared users do not exist before the end.
open_logins() { true; }

export FILE
import_data mongodb mongodb+srv
