# Keeps the declared users off until a restore is whole. The key `restored-from` cannot decide that alone, because a
# cache may lose it later. So a file on the volume does: it is empty on a new one, and has a word during a restore.
#
# Uses the variable DATA, and the function send_command.

gate=$DATA/awaits-restore
awaits_restore() { [ -s "$gate" ] || { [ -e "$gate" ] && [ -n "$(declared restore)" ]; }; }

# Prints a word while the users have to stay off.
update_gate() {
  if [ -s "$gate" ] || [ -n "$(declared restore)" ]; then
    case $(printf '%s\n' 'info keyspace' 'get restored-from' ping | send_command 127.0.0.1 6379) in
      *'unfinished '*) echo unfinished > "$gate" ;;
      *keys=*PONG) rm -f "$gate" ;;
    esac
  elif [ -e /accounts/declared ]; then
    rm -f "$gate"
  fi
  if awaits_restore; then echo closed; fi
}
