#!/bin/sh

stub_getent() { if answer has-own-name > /dev/null; then echo "$POD_IP STREAM"; fi; }
stub_mariadb_install_db() { mkdir -p "${2#*=}/mysql"; echo @new > "${2#*=}/mysql/model-data"; }
stub_mariadb() { case $* in *wsrep_cluster_status*) answer status ;; *wsrep_allowlist*) ;; *) hang ;; esac; }

stub_mariadbd() {
  all=$*
  case $all in
    *--help*) echo BF_ABORT_MARIABACKUP ;;
    *--wsrep-recover*) echo "Recovered position: $(answer position)" > /tmp/recovery.err ;;
    *--bootstrap*) /bin/cat > /dev/null ;;
    *--wsrep-new-cluster*--wsrep-start-position*) decide "founds ${all##*=}" ;;
    *--wsrep-new-cluster*) decide founds ;;
    *) decide joins ;;
  esac
}

stub_socat() {
  all=$*
  host=${all##*TCP:}
  case $all in
    *TCP-LISTEN*) ;;
    *:4569,*) read -r request; answer "${host%%.*}.${request:-position}" ;;
    *:3306,*) answer "${host%%.*}.history" > /dev/null ;;
    *) unknown "$all" ;;
  esac
}
