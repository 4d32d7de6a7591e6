#!/bin/sh
# Gives the files back, and empties the list of addresses that may join: it has those of the new pods, and would keep
# out the old ones. Runs as root, with the claim at /volume.
# Values: owner, as USER:GROUP. Variables: DATA, the data folder.
set -eu
if [ -e /volume/guarded ] && [ -e "$DATA/mysql/wsrep_allowlist.frm" ]; then
  echo 'DELETE FROM mysql.wsrep_allowlist;' | mariadbd --no-defaults --user=mysql "--datadir=$DATA" --bootstrap
fi
rm -f /volume/guarded
chown -hR "$owner" /volume
