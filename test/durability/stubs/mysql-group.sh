#!/bin/sh

stub_getent() { if answer has-own-name > /dev/null; then echo "$POD_IP STREAM"; fi; }

stub_mysql() {
  all=$*
  host=${all#* -h }
  case $all in
    *'-h 127.0.0.1'*) return ;;
    *' -h '*) answer "${host%%.*}.state"; return ;;
  esac
  sql=$(/bin/cat)
  literal=${sql#*\'}
  literal=${literal%%\'*}
  case $sql in
    'SELECT MEMBER_STATE'*) answer state ;;
    *GTID_SUBSET*) echo "${literal%%,*}" ;;
    *GTID_SUBTRACT*) echo "$literal" ;;
    *gtid_next*) effect "$literal" ;;
    *'bootstrap_group = ON'*) decide founds ;;
    *'START GROUP_REPLICATION'*) decide joins ;;
    *13121*) echo 0 ;;
    *SOURCE_PASSWORD* | *clone_threshold* | 'SHOW BINARY LOGS') ;;
    *) unknown "$sql" ;;
  esac
}
