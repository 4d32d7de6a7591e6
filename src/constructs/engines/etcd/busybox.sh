# Makes the programs of BusyBox available. In its official image, `sync FILE` ignores the file, and waits for all file
# systems of the node. Other builds lack `fsync`. Values: shell_folder.

export PATH="$shell_folder:$PATH"
sync() { fsync "$@" 2> /dev/null || command sync "$@"; }
