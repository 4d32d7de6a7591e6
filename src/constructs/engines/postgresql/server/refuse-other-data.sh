# Ends the script if a new database would hide data. Variables: PGDATA, VOLUME (mount path of the claim).

#include ../../../scripts/library/refuse.sh
# The data path of the image differs between releases. An empty database beside the old one would look like data loss.
for other in "$VOLUME" "$VOLUME"/* "$VOLUME"/*/docker; do
  if [ -s "$other/PG_VERSION" ] && [ "$other" != "$PGDATA.new" ]; then
    other_release=$(cat "$other/PG_VERSION")
    refuse postgresql-other-release
    exit 1
  fi
done
# rmdir fails if the folder has files: never delete data that this script did not create.
if [ -d "$PGDATA" ]; then rmdir "$PGDATA"; fi
