# The histories in a bucket, from the names and times of its files, which need no passphrase. Needs repository.sh.
# Also uses the function last_wal_file.

# full_backups HISTORY prints the times at which its finished full backups began, the oldest first.
full_backups() (
  manifests=$(pgbackrest repo-ls --recurse --filter='^[0-9-]+F/backup\.manifest$' "backup/$1") || exit
  echo "$manifests" | sed -nE 's/^(....)(..)(..)-(..)(..)(..)F.*/\1-\2-\3T\4:\5:\6Z/p'
)

utc_time() { date -u -d "@$1" +%Y-%m-%dT%H:%M:%SZ; }

# arrival_of PATH prints the time at which a file has reached the bucket, in seconds.
arrival_of() (
  attributes=$(pgbackrest repo-ls --output=json "$1") || exit
  echo "$attributes" | sed 's/.*"time":\([0-9]*\).*/\1/'
)

# Prints END BEGIN HISTORY for each, the last END first. BEGIN is the time of the oldest backup, or `none`, and END that
# at which the last WAL segment arrived.
list_histories() (
  names=$(pgbackrest repo-ls archive) || exit
  lines=$(for name in $names; do
    last_file=$(last_wal_file "$name") && backups=$(full_backups "$name") || exit
    if [ -z "$last_file" ]; then continue; fi
    arrival=$(arrival_of "$last_file") || exit
    end=$(utc_time "$arrival")
    echo "$end $(echo "${backups:-none}" | head -n 1) $name"
  done) || exit
  echo "$lines" | sed '/^$/d' | LC_ALL=C sort -r
)

# These read such lines.
with_backups() { awk 'NF && $2 != "none"'; }
describe_histories() {
  awk 'NF { print "The history " $3 " has " ($2 == "none" ? "no backup" : "backups since " $2) ", and WAL until " $1 "." }'
}
