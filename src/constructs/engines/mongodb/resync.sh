# A member that has missed more than the oplog holds stays RECOVERING, until it starts without data:
# https://www.mongodb.com/docs/manual/tutorial/resync-replica-set-member/
#
# Needs hello.sh, and `shell` of start.sh. Values: data_folder.
# Also uses the variable here.

#include ../../scripts/library/save.sh
# It names the directory whose deletion has begun.
deleting=$data_folder/deleting

# Stops the server if may-resync.js agrees. A member that serves is not asked, because each start of the shell is costly.
watch_staleness() {
  local answer directory
  while sleep 20; do
    answer=$(hello 2> /dev/null | grep -aoE 'setName|(isWritablePrimary|secondary) 1') || continue
    if [ "$answer" != setName ]; then continue; fi
    directory=$(shell --nodb "$here/may-resync.js" 2> /dev/null) || continue
    directory=$(echo "$directory" | tail -n 1)
    if [ ! -e "$directory/WiredTiger" ]; then continue; fi
    echo "$directory" > /tmp/too-stale
    echo 'This member is too far behind to catch up. It deletes its data, and copies another member.'
    kill "$$"
    return
  done
}

# Runs when the server has stopped, and at each start, in case it was interrupted. Writes that were rolled back stay.
delete_stale_data() {
  if [ -s /tmp/too-stale ]; then save "$deleting" < /tmp/too-stale; rm /tmp/too-stale; fi
  if [ ! -e "$deleting" ]; then return 0; fi
  find "$(cat "$deleting")" -mindepth 1 -maxdepth 1 ! -name deleting ! -name rollback ! -name lost+found -exec rm -rf {} +
  sync -f "$deleting"
  rm "$deleting"
  sync "$data_folder"
}
