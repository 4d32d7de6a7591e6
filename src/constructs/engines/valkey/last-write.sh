# The append-only file has no replication offset, so restarted servers compare the times of their last writes to it, in
# milliseconds. The own time is read before server.sh, which may repair the file.

last_write=$(
  stat -c '%Y %y' "$DATA"/appendonlydir/*.incr.aof "$DATA/appendonly.aof" 2> /dev/null |
    sed 's/ [^.]*\.\(...\).*/\1/' | sort -n | tail -n 1
)
last_write=${last_write:-0}

# Other pods read the time from a setting that has no effect without syslog. It names its sender, because DNS may lead
# to another pod.
last_write_setting() {
  if [ -e "$DATA/empty" ]; then echo "syslog-ident $me@0"; else echo "syslog-ident $me@$last_write"; fi
}
# last_write_of HOST prints nothing if that server does not answer.
last_write_of() { send_command "$1" 6379 config get syslog-ident | sed -n "s/^$1@//p"; }
