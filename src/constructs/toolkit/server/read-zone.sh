# With `zones`, exports ZONE or exits: a server without a zone would get copies as if it were in a zone of its own.
# Without `zones`, ZONE stays unset. Needs refuse.sh.
#
# Values: zone_file, zone_label.

if [ -e "$zone_file" ]; then ZONE=$(cat "$zone_file"); export ZONE; fi
if [ -z "${ZONE-unset}" ]; then
  refuse pod-without-zone
  exit 1
fi
