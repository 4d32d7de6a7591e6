# newest_base TIME reads the paths of base backups, and prints the last that ended before the time, such as
# 20260102T030405Z.
newest_base() {
  awk -F / -v limit="base-$1" '$NF <= limit && $NF > best { best = $NF; path = $0 } END { print path }'
}

# first_segment FOLDER prints the first segment that a base backup needs. Before 1.3.0, it was a plain data folder.
first_segment() {
  label=$1/label
  if [ ! -e "$label" ]; then label=$1/backup_label; fi
  sed -n 's/^START WAL LOCATION: .* (file \(.*\))$/\1/p' "$label"
}

# unpack_base FOLDER DATA makes a data folder that recovers when it starts.
unpack_base() {
  rm -rf "$2"
  if [ -e "$1/base.tar.gz" ]; then
    mkdir "$2"
    tar -xzf "$1/base.tar.gz" -C "$2"
    tar -xzf "$1/pg_wal.tar.gz" -C "$2/pg_wal"
  else
    cp -R "$1" "$2"
  fi
  chmod -R go-rwx "$2"
  touch "$2/recovery.signal"
}
