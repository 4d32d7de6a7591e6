# kill_program NAME kills each process of this container with that name. Some images have no pkill.

kill_program() {
  for comm_file in $(grep -lsxF "$1" /proc/[0-9]*/comm); do
    process=${comm_file#/proc/}
    kill -KILL "${process%/comm}" 2> /dev/null
  done
}
