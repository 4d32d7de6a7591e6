# Needs nothing. `own_session` is a value of PGOPTIONS that overrides the user's defaults for sessions, whether they are
# parameters or settings of a role or database. Every role may set these, in every release. A long session also needs
# lift-limits.sh.
#
# Never export it to a server: its foreign tables and subscriptions would connect with it.

own_session='-c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c exit_on_error=off
  -c default_transaction_isolation=read\ committed -c default_transaction_read_only=off -c search_path=pg_catalog
  -c standard_conforming_strings=on -c array_nulls=on -c transform_null_equals=off -c quote_all_identifiers=off
  -c datestyle=ISO -c extra_float_digits=1 -c client_min_messages=warning -c jit=off'
