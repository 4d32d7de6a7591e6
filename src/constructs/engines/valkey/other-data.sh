# Needs refuse.sh. `check_other_data ARGUMENT...` takes the settings of the server. It ends the script if the server
# would hide or overwrite the keys that another workload has left on the volume.
#
# Variables: DATA, and POD_NAME if there can be replicas. Values: lines_file.

#include ../../toolkit/bootstrap/refuse-other-data.sh

# configured NAME DEFAULT. The lines of the user come last, and win.
configured() {
  printf '%s\n' "$1 $2" "$given_settings" | tr -d "\"'" | awk -v name="$1" '$1 == name { value = $2 } END { print value }'
}

check_other_data() {
  if any_exists "$DATA/primary" "$DATA/server.conf"; then return 0; fi
  given_settings=$(printf '%s %s\n' "$@" | sed 's/^--//'; cat "$lines_file" 2> /dev/null || true)
  directory=$(configured dir "$DATA") log_name=$(configured appendfilename appendonly.aof)
  snapshot=$directory/$(configured dbfilename dump.rdb)
  own_pod=$(printenv POD_NAME || uname -n) has_log=no
  if any_exists "$directory/$log_name" "$directory/$(configured appenddirname appendonlydir)/$log_name.manifest"; then
    has_log=yes
  fi
  # A replica would replace its keys with the keys of ordinal 0.
  case $own_pod,$(configured appendonly no),$has_log in
    *-0,yes,yes) return 0 ;;
    *-0,yes,no) if [ -s "$snapshot" ]; then refuse valkey-snapshot-only; exit 1; fi ;;
    *-0,no,no) if [ -s "$snapshot" ]; then return 0; fi ;;
  esac
  refuse_other_data "$DATA" '*.rdb *.aof'
}
