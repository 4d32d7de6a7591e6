#!/bin/sh
# Name: shared/copy-shell.sh
# Installs BusyBox into a volume, for images without a shell.
#
# Values: shell_folder.

set -e
cp /bin/busybox "$shell_folder"
"$shell_folder/busybox" --install -s "$shell_folder"
