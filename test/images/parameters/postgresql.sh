#!/bin/bash
# The functions of record.ts for PostgreSQL. No server has a TCP port.

export PGDATA=$PWD/data PGHOST=$PWD PGUSER=postgres
start() { pg_ctl -s -l log -o "-h '' -k $PWD -F $*" start; }
stop() { pg_ctl -s -m immediate stop; }
is_taken() { postgres -c "$1" -C port > /dev/null 2>&1; }
starts() { start "$(printf -- '-c %q ' "$@")" && stop; }

# pg_settings leaves out old names, and old spellings of values.
parameters() {
  initdb -N -U postgres > log 2>&1
  start
  psql -XAt -F ' ' -c "SELECT lower(name), CASE context WHEN 'internal' THEN 'fixed' ELSE vartype END,
    concat_ws(' ', min_val, max_val, unit, lower(array_to_string(enumvals, ','))) FROM pg_settings" > settings
  stop
  while read -r name type rest; do
    if [ "$type" = enum ]; then
      for value in on off true false yes no 1 0 archive hot_standby debug info fatal panic; do
        if [[ ,$rest, != *,$value,* ]] && is_taken "$name=$value"; then rest+=,$value; fi
      done
    fi
    echo "$name $type $rest"
  done < settings
  for name in sort_mem vacuum_mem ssl_ecdh_curve default_with_oids ssl_renegotiation_limit; do
    if ! grep -q "^$name " settings && postgres -C "$name" > /dev/null 2>&1; then echo "$name string"; fi
  done
}
