# probe_closed is the readiness of a closed server, and ends the script. The server is ready as long as it waits for
# others, because the controller starts them only after it. Clients cannot connect.
#
# Variables: memory (see fixed-primary.sh). Needs print-refusal.sh.
# Also uses the function print_refusal.

probe_closed() {
  if [ -e "$memory/all-answered" ] && print_refusal; then exit 1; fi
  # One failure in a minute becomes an event of the pod, and is too few to make it unready.
  if [ -e "$memory/reported" ] && [ -z "$(find "$memory/reported" -mmin +1)" ]; then exit 0; fi
  if print_refusal; then touch "$memory/reported"; exit 1; fi
  exit 0
}
