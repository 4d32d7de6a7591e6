#!/usr/bin/env bash
# layer.sh FOLDER LOWER... <SCRIPT
# Runs the script as root in the lower folders (topmost first), like RUN in a Dockerfile. FOLDER gets the changes.
set -euo pipefail
# A mount namespace of its own removes the mounts even after a failure.
[ -n "${HAS_NAMESPACE:-}" ] || HAS_NAMESPACE=1 exec unshare --mount bash "$0" "$@"
upper=$1 root=$1.root script=$(cat)
mkdir "$upper.work" "$root"
trap 'umount -R "$root"; rm -rf --one-file-system "$upper.work" "$root"' EXIT
mount -t overlay overlay -o "lowerdir=$(IFS=:; echo "${*:2}"),upperdir=$upper,workdir=$upper.work" "$root"
mount -t proc proc "$root/proc"
# apt and pip find and trust their registries as they do outside. Nothing of that stays in the layer.
mount -t tmpfs tmpfs "$root/tmp"
cp /etc/ssl/certs/ca-certificates.crt "$root/tmp/authorities.crt"
for name in hosts resolv.conf; do
  touch "$root/etc/$name"
  mount --bind -o ro "/etc/$name" "$root/etc/$name"
done
chroot "$root" /usr/bin/env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive \
  PIP_CERT=/tmp/authorities.crt sh -ec "$script" </dev/null
