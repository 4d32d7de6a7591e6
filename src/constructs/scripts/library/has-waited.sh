# has_waited SECONDS succeeds if that time has passed since the start of the script, or since `begin_wait`.

begin_wait() { wait_began=$(date +%s); }
has_waited() { [ "$(($(date +%s) - wait_began))" -ge "$1" ]; }
begin_wait
