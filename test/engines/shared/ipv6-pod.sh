#!/bin/bash
# ipv6-pod.sh FOLDER ORDINAL LAYERS runs one container with a random user id, in a network that has only IPv6.
# The caller has a bridge `pods` in a network namespace of its own. FOLDER/upper has the files of the pod.
set -eu
folder=$1 ordinal=$2 layers=$3 user=1000680000
root=$folder/root

# Process 1 is the caller.
ip link add eth0 type veth peer name "pod$ordinal" netns 1
nsenter --target 1 --net ip link set "pod$ordinal" master pods up
ip address add "fd77::1$ordinal/64" dev eth0 nodad
ip link set eth0 up
ip link set lo up
hostname "db-$ordinal"

mkdir "$folder/work" "$root"
mount -t overlay overlay -o "lowerdir=$layers,upperdir=$folder/upper,workdir=$folder/work" "$root"
mount -t sysfs -o ro sysfs "$root/sys"
# As CRI-O does.
echo "$user:x:$user:0::/:/sbin/nologin" >> "$root/etc/passwd"
exec unshare --pid --fork "--mount-proc=$root/proc" chroot "--userspec=$user:0" "$root" /bin/bash /container.sh
