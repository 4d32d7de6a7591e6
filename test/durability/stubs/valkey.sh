#!/bin/sh

stub_valkey_server() {
  case $* in
    --version) echo 'Valkey server v=9.1.0' ;;
    -) hang ;;
    *--sentinel) decide watches ;;
    *) decide "follows $(sed -n 's/^replicaof \([^ .]*\).*/\1/p' "$1" | grep . || echo nobody)" ;;
  esac
}

# The arguments are --raw -h HOST -p PORT COMMAND, or -h HOST --rdb FILE.
stub_valkey_cli() {
  if [ "$3" = --rdb ]; then echo "@${2%%.*}" > "$4"; return; fi
  pod=${3%%.*} port=$5
  if [ "$pod" = 127 ]; then pod=self; fi
  shift 5
  case "$port $*" in
    '6379 ') if [ "$(head -n 1)" = 'config get min-replicas-*' ]; then answer "$pod.writes"; fi ;;
    '26379 ') ;;
    '6379 acl list') answer "$pod.users" ;;
    '6379 info') answer "$pod.info" ;;
    # The server of a pod that starts has no answer yet, so its loop in the background stands still.
    '6379 info replication') answer "$pod.replication" || if [ "$pod" = self ]; then hang; fi ;;
    '6379 ping' | '6379 role') answer "$pod.$1" ;;
    '6379 config get appendonly') printf '%s\n' "$3" yes ;;
    '6379 config get appendfilename') printf '%s\n' "$3" model-data ;;
    '6379 config set '* | '6379 replicaof '*) effect "$pod $*"; echo OK ;;
    '6379 config get replica-announce-ip' | '26379 sentinel config get announce-ip') answer "$pod.name" ;;
    # The model has no clocks, so no restarted replica gives way, and each can win.
    '6379 config get syslog-ident') echo "$pod.db-headless@0" ;;
    '26380 config get replica-announce-ip') answer "$pod.waits" ;;
    '26379 sentinel master db') answer "$pod.view" ;;
    *) unknown "$port $*" ;;
  esac
}

# watch_accounts begins without a pause.
stub_cksum() { hang; }
