# is_whole and load_archive, for a restore and a verification. They need a function `restore`, which runs mongorestore.
# Also uses the variables FILE and FOLDER.

is_whole() { gzip -t "$FOLDER/$FILE"; }

load_archive() {
  # A dump of a standalone server has no oplog.
  log=--oplogReplay
  case "$(restore $log --dryRun 2>&1)" in *'no oplog file to replay'*) log= ;; esac
  restore $log
}
