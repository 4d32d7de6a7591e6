# Histories of a group. A server that founds the group without all others gives their last numbers to other
# transactions, and they would join without an error. So it first commits an empty transaction, whose UUID begins with
# `fork_prefix` and the time, and whose number is one more than the count of its transactions.
#
# Variables: transactions (the GTID set of this server). Functions: local_sql.
# Also uses the variable POD_NAME.

fork_prefix=f04cf04c

# GTID_SUBTRACT merges the overlaps of executed and received transactions.
count_transactions() {
  merged=$(local_sql "SELECT REPLACE(GTID_SUBTRACT('$transactions', ''), '\\n', '')") || return
  count=0
  for range in ${merged//[,:]/ }; do
    if [[ $range =~ ^[0-9]+(-[0-9]+)?$ ]]; then count=$((count + ${range#*-} - ${range%-*} + 1)); fi
  done
}

begin_history() {
  count_transactions || return
  now=$(date +%s)
  uuid=$(printf '%s-%04x-%04x-0000-%012x' "$fork_prefix" "$((now >> 16))" "$((now & 65535))" "${POD_NAME##*-}")
  local_sql "SET GLOBAL super_read_only = OFF; SET gtid_next = '$uuid:$((count + 1))'; BEGIN; COMMIT;
    SET gtid_next = AUTOMATIC; SET GLOBAL super_read_only = ON"
}

last_fork() { tr , '\n' <<< "$1" | grep "^$fork_prefix-" | sort | tail -n 1; }

# has_diverged_from GTIDS succeeds if those have left the history of this server before its last transaction.
has_diverged_from() {
  if [[ $1 != *"$(last_fork "$transactions")"* ]]; then return 0; fi
  for fork in ${1//,/ }; do
    if [[ $fork != "$fork_prefix"-* || $transactions = *"$fork"* ]]; then continue; fi
    if ! count_transactions || [ "$count" -ge "${fork#*:}" ]; then return 0; fi
  done
  return 1
}
