# Ends the script if a new database would hide data. Variables: PGDATA, VOLUME (mount path of the claim).

#include ../../../scripts/library/refuse.sh
#include ../../../toolkit/bootstrap/refuse-other-data.sh
# The data path of the image differs between releases. An empty database beside the old one would look like data loss.
for other in "$VOLUME/pgdata" "$VOLUME/upgraded" "$VOLUME"/*/docker; do
  other_release=$(cat "$other/PG_VERSION" 2> /dev/null) || continue
  case $other,$(postgres -V) in */pgdata,*") $other_release."* | */docker,*") $other_release."*) continue ;; esac
  refuse postgresql-other-release
  exit 1
done
# Before 18, the official image keeps its data at the root of the volume. Bitnami's image keeps them in `data`. A standby
# that has deleted its outdated data copies the primary again.
if [ ! -e "$PGDATA.outdated" ]; then
  refuse_other_data "$VOLUME" PG_VERSION "$PGDATA.new/" "$PGDATA.restoring/" "$PGDATA.recovering/" "$VOLUME/kept/"
fi
# rmdir fails if the folder has files: never delete data that this script did not create.
if [ -d "$PGDATA" ]; then rmdir "$PGDATA"; fi
