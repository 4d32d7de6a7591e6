# is_open HOST PORT succeeds if the port accepts connections.

is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
