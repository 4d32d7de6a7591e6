# The steps of toolkit/dumps/restore-steps.sh that begin and end an attempt. It needs a /tmp/script.js with those of
# attempt.js, and ends when the primary answers.
# Also uses the variables NAME and state.

restore_state() { STEP=state run_script; }
begin_attempt() {
  STEP=begin run_script
  if [ "$state" = unfinished ]; then STEP=deleteData run_script; fi
}
finish_attempt() { STEP=finish run_script; }

echo "Waiting for the primary of $NAME."
until restore_state > /dev/null; do sleep 5; done
