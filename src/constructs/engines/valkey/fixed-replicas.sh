# The functions and variables for toolkit/bootstrap/fixed-primary.sh. Needs history.sh. Variables: is_cache.
# Also uses the variables DATA, SERVICE, here, own_time, their_id and their_time, and the functions ask_history,
# has_no_keys and read_history.

take_over="sh $here/take-over.sh"
is_new() { [ ! -e "$DATA/primary" ]; }

ask_replica() {
  read_history
  if ! ask_history "$1" "$1.$SERVICE"; then
    if [ -n "$is_cache" ]; then echo contained; fi
  elif has_no_keys "$1.$SERVICE"; then
    echo contained
  elif is_new || [ "$their_time" -gt "$own_time" ]; then
    printf '%s %012d\n' "$their_id" "$their_time"
  else
    echo contained
  fi
}
