#!/bin/sh
# Restores the schema into a folder of the pod, beside the running server. Runs as root, with the claim at /volume.
# Values: folder, the new data folder within the claim; user, that of the official image.
# Variables: DATA, the old data folder.
#include try-folder.sh
#include load-dump.sh
remedy='Correct that in the old database, and type the last step and this one again.'
restore /tmp/trial /volume/trial "$DATA"
as_server pg_ctl stop -D /tmp/trial -w -s -m immediate
echo "The new server restores the schema, with $(wc -l < /tmp/facts) settings and privileges as they are."
