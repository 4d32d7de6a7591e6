# restore_state, as toolkit/dumps/restore-steps.sh describes it. The table `restored.backup` is the record. It needs a
# function `query`, which prints the rows of a statement.

not_system="NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys', 'restored')"
restore_state() {
  # The tables come first: those of a restore that begins in between must not count as data.
  found=$(query "SELECT IF(COUNT(*), 'data', 'empty') FROM information_schema.tables WHERE table_schema $not_system;
    SELECT COUNT(*) FROM information_schema.columns
    WHERE table_schema = 'restored' AND table_name = 'backup' AND column_name = 'is_whole'") || return
  record=
  if [[ $found = *1 ]]; then
    record=$(query "SELECT IF(is_whole, CONCAT('restored ', file), 'unfinished') FROM restored.backup
      WHERE is_whole OR file LIKE 'attempt of %' ORDER BY is_whole LIMIT 1") || return
  fi
  echo "${record:-${found%??}}"
}
