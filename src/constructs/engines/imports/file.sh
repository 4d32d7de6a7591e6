# Reads a dump. Variables: FOLDER, FILE.
# Also uses the functions list_dumped and refuse.

first_bytes() { head -c 4 | od -An -tx1 | tr -d ' \n'; }
print_file() {
  if [[ $(first_bytes < "$FOLDER/$FILE") = 1f8b* ]]; then gzip -dc; else cat; fi < "$FOLDER/$FILE"
}
refuse_file() { reason=$1; refuse import-file-unusable; exit 1; }

# Sets `signature` to the first bytes of the dump, and `sources` to its databases.
read_dump() {
  if [ -d "$FOLDER/$FILE" ]; then refuse_file 'it is a directory'; fi
  if [ ! -e "$FOLDER/$FILE" ]; then ls "$FOLDER" >&2; refuse_file 'the volume has no such file'; fi
  if [ ! -r "$FOLDER/$FILE" ]; then refuse_file "the user $UID may not read it"; fi
  signature=$(print_file | first_bytes) || true
  case $signature in
    '') refuse_file 'it is empty' ;;
    fffe* | feff*) refuse_file 'it is in UTF-16, as from the > of PowerShell, which also changes the data' ;;
    504b0304 | 28b52ffd | 425a68* | fd377a58 | 04224d18) refuse_file 'it is compressed, and not with gzip' ;;
    52434c4f) refuse_file 'it is encrypted' ;;
  esac
  sources=$(list_dumped) || refuse_file 'it is truncated or damaged, or is no dump that this release of the engine can read'
  if [ -z "$sources" ]; then refuse_file 'it has no tables'; fi
}
