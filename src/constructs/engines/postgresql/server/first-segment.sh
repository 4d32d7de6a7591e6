# first_segment FOLDER prints the first segment that a base backup needs. Before 1.3.0, it was a plain data folder.
first_segment() {
  label=$1/label
  if [ ! -e "$label" ]; then label=$1/backup_label; fi
  sed -n 's/^START WAL LOCATION: .* (file \(.*\))$/\1/p' "$label"
}
