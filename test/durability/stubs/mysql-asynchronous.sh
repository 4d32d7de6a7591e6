#!/bin/sh

# Prints the pod after -h.
pod_in() { host=${1#* -h }; echo "${host%%[. ]*}"; }

stub_mariadb_admin() { :; }
stub_mariadb_install_db() { mkdir "${2#*=}/mysql"; echo @new > "${2#*=}/mysql/model-data"; }

stub_mariadb_dump() {
  pod=$(pod_in "$*")
  if [ "$pod" = db-read-write ]; then effect copies; else echo "@$pod" > "$DATA.new/mysql/model-data"; fi
}

stub_mariadbd() {
  case $* in
    *--skip-networking*)
      highest=$(find "$DATA.new" -name 'mysql-bin.*' | sed 's/.*\.//')
      echo "./mysql-bin.$((${highest:-0} + 1))" > "$DATA.new/mysql-bin.index"
      : > "$DATA.new/mysql-bin.$((${highest:-0} + 1))"
      run_until_stopped
      ;;
    *--port=3307*) rm -f /tmp/running; : > /tmp/closed; run_until_stopped ;;
    *) decide serves ;;
  esac
}

stub_mariadb() {
  all=$*
  case $all in
    *setup.sock*'-e ') [ -e /tmp/running ] && [ -e "$DATA.new/mysql-bin.index" ] ;;
    *setup.sock*) /bin/cat > /dev/null ;;
    '-e ') [ -e /tmp/closed ] && [ -e /tmp/running ] ;;
    *'-h db-read-write') /bin/cat > /dev/null; answer is-open ;;
    *'-P 3307 -e ') answer db-0.is-closed || { rm -f /tmp/local/witness; decide waits; } ;;
    *'-P 3307 -e DO 0') answer db-0.is-closed ;;
    *time_zone_name) echo 0 ;;
    *GET_LOCK*) decide witnesses ;;
    *IS_USED_LOCK*) lock=${all#*\'}; answer "${lock%%\'*}.lock" ;;
    *Sender*) answer "$(pod_in "$all").status" ;;
    *'SHOW SLAVE STATUS') answer threads ;;
    *MASTER_LOG_FILE*) file=${all#*\'}; effect "$(pod_in "$all") ${file%%\'*}" ;;
    *) unknown "$all" ;;
  esac
}

# The script deletes the request of take-over.sh when it starts. Here, it starts anew for each round.
stub_rm() { case $* in */donor*/waits*) ;; *) exec /bin/rm "$@" ;; esac; }
stub_cksum() { hang; }
