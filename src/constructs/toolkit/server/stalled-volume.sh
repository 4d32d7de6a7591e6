# Notices a volume that takes no writes and returns no error, as a disk does that no longer answers. A server would wait
# for it, and still answer its probes and peers. Needs refuse.sh, with clear_refusal and the variable refusal.
#
# A volume is stalled if a small write has not ended for 32 seconds, and its device has completed no other write. So a
# disk that is only slow is not stalled. Without the figures of a device, as on NFS, the write gets 44 seconds.
#
# Nothing here touches the volume, except that write in the background.

# The refusal, while the volume is stalled. See require-answering-volume.sh.
stall_report=/dev/shm/volume-stalled
stall_round=4

# begin_stall_checks FILE names the file that the checks write.
begin_stall_checks() {
  checked_file=$1 writer='' refusal=''
  rm -f "$stall_report"
  device=$(file=$checked_file awk '
    $5 == "/" || index(ENVIRON["file"], $5 "/") == 1 { if (length($5) >= longest) { longest = length($5); found = $3 } }
    END { print found }' /proc/self/mountinfo)
}

# is_volume_stalled is for each round. Rounds count instead of seconds, because the whole pod may have been paused.
is_volume_stalled() {
  if [ -z "$writer" ] || ! kill -0 "$writer" 2> /dev/null; then
    if [ -e "$stall_report" ]; then rm "$stall_report"; clear_refusal; fi
    dd if=/dev/zero "of=$checked_file" bs=512 count=1 conv=notrunc,fsync 2> /dev/null &
    writer=$! stalled_for=0 completed_writes=unknown
    return 1
  fi
  earlier_writes=$completed_writes
  completed_writes=$(awk -v device="$device" '$1 ":" $2 == device { print $8 }' /proc/diskstats 2> /dev/null)
  if [ "$completed_writes" != "$earlier_writes" ]; then stalled_for=0; fi
  stalled_for=$((stalled_for + stall_round))
  if [ -n "$completed_writes" ]; then [ "$stalled_for" -ge 32 ]; else [ "$stalled_for" -ge 44 ]; fi || return
  refuse volume-stalled
  echo "$refusal" > "$stall_report"
}
