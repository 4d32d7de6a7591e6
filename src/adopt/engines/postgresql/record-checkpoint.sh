# record_checkpoint FOLDER writes the identifier of a stopped database and its last checkpoint onto the claim.
record_checkpoint() {
  LC_ALL=C pg_controldata -D "$1" > /volume/stopped-at.new
  grep -E '^(Database system identifier|Database cluster state|Latest checkpoint location):' /volume/stopped-at.new
  sync -f /volume
  mv /volume/stopped-at.new /volume/stopped-at
  sync /volume
}
