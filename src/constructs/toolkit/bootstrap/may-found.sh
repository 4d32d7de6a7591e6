# may_found succeeds if this server may create an empty database. It refuses and fails if the record outside of the
# volumes shows that the database existed before this container started, unless a restore runs or the pod has the
# annotation to start empty. Both reach a running container, so the caller may ask again, or exit. Needs refuse.sh.
#
# Variables: FOUNDED_AT, only if there is a record. Its other entries are files in /etc/founding.

may_found() {
  if [ -z "${FOUNDED_AT:-}" ] || grep -qsx true /etc/founding/start-empty; then return 0; fi
  if [ -s /etc/founding/restore ]; then return 0; fi
  server_labels=$(cat /etc/founding/labels)
  refuse data-lost
  return 1
}
