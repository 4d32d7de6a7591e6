# A server without data that runs while the real one waits. Other pods see it with `is_waiting`.
#
# Uses the variables me and waiting_port.

start_waiting_server() {
  {
    listen_settings "$waiting_port"
    printf '%s\n' 'save ""' 'dir /tmp' 'loglevel warning' "replica-announce-ip $me"
  } | "$server" - &
  waiting=$!
}
stop_waiting_server() { kill "$waiting"; wait "$waiting" || true; }
