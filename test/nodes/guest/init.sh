#!/usr/bin/env bash
# init.sh host|container   is process 1 of the virtual machine, which ends with it. It runs observe.ts in that place.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mountpoint -q /dev || mount -t devtmpfs devtmpfs /dev
ln -s /proc/self/fd /dev/fd
mount -t cgroup2 -o nsdelegate cgroup2 /sys/fs/cgroup
modprobe loop
while read -r time path; do touch --date "@$time" "$path"; done </times

# As in a login session or a container, the cgroup of the tests has other processes too.
mkdir /sys/fs/cgroup/tests
echo $$ >/sys/fs/cgroup/tests/cgroup.procs
observe='/node /repository/test/nodes/guest/observe.js || tail -n 15 /repository/.cache/nodes/{,node-1/var/}log/*.log'
if [ "$1" = host ]; then
  bash -c "$observe"
else
  # Like `docker run --privileged`: the container sees its own cgroup as the root, and may write to it.
  echo +cpu +cpuset +memory +pids +io +hugetlb >/sys/fs/cgroup/cgroup.subtree_control
  mkfifo /started
  unshare --cgroup --mount --net --pid --fork --mount-proc bash -ec "
    umount /sys/fs/cgroup
    mount -t cgroup2 cgroup2 /sys/fs/cgroup
    echo >/started
    $observe" &
  read -r </started
  for outside in $$ $!; do echo "$outside" >/sys/fs/cgroup/cgroup.procs; done
  wait
fi
echo o >/proc/sysrq-trigger
sleep infinity
