#!/bin/sh
# Restores the dump into a new data folder, which gets its name when the rows are counted. The old folder is only put
# aside, for the rollback. Runs as root, with the claim at /volume.
# Values: folder, the new data folder within the claim; user, that of the official image.
# Variables: DATA, the old data folder.
set -eu
#include ../../steps/fail.sh
#include record-checkpoint.sh

new=/volume/$folder remedy='Roll back.'
[ -s "$new/PG_VERSION" ] && [ ! -d "$DATA" ] && { echo 'The dump is restored already.'; exit 0; }
[ -e /volume/dump.rows ] || fail "There is no complete dump. $remedy"
[ ! -e "$new" ] || fail "Both $DATA and $new exist. Nothing was changed."
if [ -d "$DATA" ]; then mkdir -p /volume/before-adopt; mv -T "$DATA" /volume/before-adopt/data; fi
# Bitnami's image takes a missing folder for a new database. With a file in its place, it fails instead.
echo "The data are in $new." > "$DATA"
rm -rf "$new.new"
install -d -m 700 -o "$user" -g "$user" "$(dirname "$new")/"
chmod 755 /volume
#include load-dump.sh
restore "$new.new" /volume/dump /volume/before-adopt/data
count_rows > /tmp/rows
diff /volume/dump.rows /tmp/rows || fail "The tables above have other numbers of rows. $remedy"
vacuumdb -q --all --analyze-only -U postgres -h /tmp
as_server pg_ctl stop -D "$new.new" -w -s -t 3600
record_checkpoint "$new.new"
mv "$new.new" "$new"
echo "Each of $(wc -l < /tmp/rows) tables has as many rows as before, and the settings and privileges are the same."
