# Needs the variables of libpq, and a server that answers. lift_limits [OPTION of psql...] adds to PGOPTIONS, so that no
# time limit ends the later sessions. It asks the server, which refuses a session with a name that its release lacks.
# lock_timeout stays: in a migration, it protects the queries that would wait behind it.

lift_limits() {
  lifted=$(PGOPTIONS="${PGOPTIONS:-} -c statement_timeout=0" psql -X -A -t -q -w "$@" -c "SELECT '-c ' || name || '=' || boot_val
    FROM pg_catalog.pg_settings WHERE name IN ('statement_timeout', 'transaction_timeout', 'idle_session_timeout',
      'idle_in_transaction_session_timeout', 'restrict_nonsystem_relation_kind')" 2> /dev/null) || return 0
  export PGOPTIONS="${PGOPTIONS:-} $lifted"
}
