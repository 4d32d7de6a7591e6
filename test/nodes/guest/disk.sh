#!/usr/bin/env bash
# disk.sh FOLDER LAYERS PATH...
# Writes FOLDER/disk and FOLDER/kernel. The disk has FOLDER/files on top of the layers (topmost first), and each folder
# PATH of this machine in the same place. Run it in a mount namespace of its own.
set -euo pipefail
folder=$1 root=$1/root
mkdir "$root"
for path in "${@:3}"; do
  mkdir -p "$folder/files$path"
  # The names of layers depend on these times, and mke2fs drops their fractions.
  stat --format '%.9Y %n' "$path" >>"$folder/files/times"
done
mount -t overlay overlay -o "lowerdir=$folder/files:$2" "$root"
for path in "${@:3}"; do mount --bind -o ro "$path" "$root$path"; done
cp "$root"/boot/vmlinuz-* "$folder/kernel"
mkfs.ext4 -q -O ^has_journal -d "$root" "$folder/disk" 4G
