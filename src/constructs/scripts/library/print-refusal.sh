# Prints the present refusal of this container, for a probe. Fails if there is none.

print_refusal() { [ -s /dev/termination-log ] && cat /dev/termination-log >&2; }
