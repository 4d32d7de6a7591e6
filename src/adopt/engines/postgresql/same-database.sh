# A server that has the identifier of the stopped one, and has passed its last checkpoint, has all of its commits.
# Values: volume, the mount path of the claim.
stopped() { sed -n "s/^$1: *//p" "$volume/stopped-at"; }
identifier=$(stopped 'Database system identifier')
position=$(stopped 'Latest checkpoint location')
same=$(ask -d postgres -c "SELECT system_identifier::text = '$identifier' AND '$position' <=
  CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END FROM pg_control_system()")
[ "$same" = t ] || fail 'This is NOT the database that was stopped.'
echo "This is the database $identifier, and it goes on from $position, where it was stopped."
