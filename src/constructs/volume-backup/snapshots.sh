# Lists the backups in the repository. Needs repository.sh.
#
# Values: work_folder. Also uses the functions run_restic and refuse_status.

# `before_shrinking` gives the backups that are more than twice as large as each later one: an emptied volume follows them.
definitions='
  def tag($key): (.tags // [])[] | select(startswith($key + "=")) | ltrimstr($key + "=");
  def before_shrinking: [foreach reverse[] as $each ({};
    {found: (if .most and $each.size > 2 * .most then $each else null end), most: ([.most, $each.size] | max)}; .found // empty)];
  def whole: map(select(.is_whole));
  def last_history: whole | last.history as $history | map(select(.history == $history));'

# query FILTER [OPTION...] applies a filter of jq to the backups. The oldest backup comes first.
query() {
  filter=$1
  shift
  jq --raw-output "$@" "$definitions $filter" "$work_folder/backups.json"
}

list_backups() {
  run_restic --no-lock snapshots --json > "$work_folder/snapshots.json" || refuse_status "$?"
  jq "$definitions"'map({id, paths, time: (.time[0:19] + "Z"), size: (.summary.total_bytes_processed // 0),
    history: tag("history"), members: tag("members"), is_whole: (.tags | index("incomplete") | not),
    namespace: (.hostname | split("/")[0]), ordinal: (.hostname | split("-") | last)})' \
    "$work_folder/snapshots.json" > "$work_folder/backups.json"
}
