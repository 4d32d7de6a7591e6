# The cgroups of the cluster. $run/cgroups has a line "CONTROLLER FOLDER" for each: under v2, only that of "unified".
# shellcheck shell=bash disable=SC2154

has_cgroup_v2() { [ -e /sys/fs/cgroup/cgroup.controllers ]; }

# One new cgroup below each of those that this shell is in, so that their limits hold for the cluster too.
create_cgroups_v1() {
  local controller own group file
  for controller in cpu cpuacct cpuset memory devices freezer blkio pids systemd; do
    own=$(sed -nE "s/^[0-9]+:([^:]*[,=])?$controller(,[^:]*)?:(.*)/\3/p" /proc/self/cgroup)
    group=/sys/fs/cgroup/$controller${own%/}/nodes-$$
    mkdir -p "$group"
    echo "$controller $group" >>"$run/cgroups"
    case $controller in
      cpuset)
        for file in cpuset.cpus cpuset.mems; do cat "$group/../$file" >"$group/$file"; done
        echo 1 >"$group/cgroup.clone_children"
        ;;
      # Servers that starve look like servers that fail, so they come before the rest of the machine.
      cpu) echo 6144 >"$group/cpu.shares" ;;
    esac
  done
}

# One new cgroup at the top of the machine or container. That of a login session lacks controllers that a kubelet needs.
create_cgroup_v2() {
  local group=/sys/fs/cgroup/nodes-$$
  wait_for 10 delegate /sys/fs/cgroup || {
    echo "Cannot enable the controllers of /sys/fs/cgroup, so no node starts. A container needs --privileged." >&2
    return 1
  }
  mkdir "$group"
  echo "unified $group" >"$run/cgroups"
  # Six times the default, as under v1.
  echo 600 >"$group/cpu.weight"
  delegate "$group"
}

# delegate GROUP   enables the controllers for its children. Only the machine's root, which has no cgroup.type, may then
# have processes, so those of another group move to its child `init`. It fails if one of them has forked meanwhile.
delegate() {
  local pid controllers
  if [ -e "$1/cgroup.type" ]; then
    for pid in $(<"$1/cgroup.procs"); do
      mkdir -p "$1/init"
      # The process may have ended.
      echo "$pid" >"$1/init/cgroup.procs" || true
    done
  fi
  controllers=$(grep -owE 'cpu|cpuset|memory|pids|io|hugetlb' "$1/cgroup.controllers" | sed 's/^/+/' | paste -sd ' ')
  echo "$controllers" >"$1/cgroup.subtree_control"
}

# join_cgroups NAME   moves this shell to a child of each cgroup of the cluster.
join_cgroups() {
  local group
  while read -r _ group; do
    mkdir -p "$group/$1"
    echo $$ >"$group/$1/cgroup.procs"
  done <"$run/cgroups"
}

# mount_cgroups FOLDER   shows the cgroups of this shell's namespace there.
mount_cgroups() {
  local controller
  if has_cgroup_v2; then
    mount -t cgroup2 cgroup2 "$1"
    return
  fi
  mount -t tmpfs -o mode=755 tmpfs "$1"
  while read -r controller _; do
    mkdir "$1/$controller"
    mount -t cgroup -o "${controller/systemd/none,name=systemd}" cgroup "$1/$controller"
  done <"$run/cgroups"
}
