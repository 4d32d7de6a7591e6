# A backup goes on while a rollout gives the servers their first certificate. It has no CA until all of them have it.
#
# Variables: those of libpq.

if [ -n "${PGSSLROOTCERT:-}" ] && [ ! -e "$PGSSLROOTCERT" ]; then unset PGSSLMODE; fi
