# upload PATH copies a WAL file to the bucket, and has the status of pgBackRest or of `timeout`. Call use_own_history first.

# The bucket has this segment with another checksum: https://github.com/pgbackrest/pgbackrest/issues/584
other_checksum=45

# pgBackRest waits many minutes for a store that does not answer. The alert needs a failure every five.
try() { timeout 100 pgbackrest "$@"; }

upload() {
  status=0
  try archive-push "$1" || status=$?
  case $status in
    # The stanza may be missing.
    103) try stanza-create --no-online && try archive-push "$1" ;;
    124 | 143) echo "The store has not taken ${1##*/} in time." >&2; return 1 ;;
    *) return "$status" ;;
  esac
}
