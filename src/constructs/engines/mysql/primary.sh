#!/bin/bash
# The part of asynchronous-start.sh for a primary that has replicas: it stays closed until they have no newer data.
#
# Values: replicas_file, closed_port, and those of asynchronous-replicas.sh. Arguments: options of the server.

# The caller's variables.
: "${here:?}" "${server:?}" "${new:?}" "${binary_log:?}"
memory=/tmp/local
#include ../../scripts/library/save.sh
#include asynchronous-replicas.sh
#include ../../toolkit/bootstrap/fixed-primary.sh

# Prints the position up to which a replica has applied the log, if that is all that it has received.
applied_position() {
  ask_status "$1" || return
  applied="$(status_field Relay_Source_Log_File) $(status_field Exec_Source_Log_Pos)"
  [ "$applied" = "$(status_field Source_Log_File) $(status_field Read_Source_Log_Pos)" ] ||
    [[ $replica_status = *'_SQL_Running: No'* || $replica_status = *'has read all relay log'* ]] || return
  echo "$applied"
}

print_donor() { remote_dump "$donor.$SERVICE"; }

require_donor() {
  if [ "$(ask_replica "$donor")" = "log $chosen_position" ]; then return; fi
  rm "$memory/donor"
  echo "$donor is away, or has changed since it was chosen. This server restarts, and accepts no connections." >&2
  exit 1
}

copy_donor() {
  read -r _ chosen_position donor < "$memory/donor"
  echo "Waiting until $donor has applied all that it has received."
  until donor_position=$(applied_position "$donor"); do require_donor; sleep 1 & wait "$!"; done
  echo "Loading a dump of $donor."
  build_data print_donor "$@"
  require_donor
  first_log=$(head -n 1 "$new/$binary_log.index")
  if is_new; then
    rm -rf "$DATA"
  else
    aside=$DATA.set-aside-$(date +%s)
    mv -T "$DATA" "$aside"
    echo "The former data of this server stay in $aside until you delete them."
  fi
  mv -T "$new" "$DATA"
  # Replicas with the same data go on at the beginning of the new log. The others stop with error 1236.
  for peer in $ahead; do
    if [ "$(applied_position "$peer")" != "$donor_position" ]; then continue; fi
    remote_sql "$peer.$SERVICE" -e "STOP $replica;
      $change ${source}_LOG_FILE = '${first_log##*/}', ${source}_LOG_POS = 4; START $replica" || true
  done
}

# Each start of the server begins a new log, so the position is noted before.
if [ ! -e "$closed" ] && [ -s "$DATA/$binary_log.index" ]; then
  last_log=$(tail -n 1 "$DATA/$binary_log.index")
  if size=$(cd "$DATA" && wc -c < "$last_log"); then format_position "$last_log" "$size" | save "$closed"; fi
fi

if ! may_open; then
  echo 'The primary accepts no connections until its replicas have shown that they have no newer data.'
  if ! is_new; then begin_history "$DATA"; fi
  "$server" "$@" "--datadir=$DATA" --init-file=/tmp/local/init.sql "--port=$closed_port" --event-scheduler=OFF &
  closed_pid=$!
  until MYSQL_HOME=/tmp/local "$client" -e '' 2> /dev/null; do kill -0 "$closed_pid"; sleep 0.5; done
  touch "$memory/waits"
  until may_open || [ -e "$memory/donor" ]; do kill -0 "$closed_pid"; sleep 1 & wait "$!"; done
  kill "$closed_pid"
  wait "$closed_pid"
  if [ -e "$memory/donor" ]; then copy_donor "$@"; fi
elif [ -n "$silent" ]; then
  begin_history "$DATA"
fi
touch "$DATA/has-replicas"
mark_open
