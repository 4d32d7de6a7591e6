# Needs refuse.sh. Finds the data that another workload has left on the volume, and that a new database would hide.
# Call these functions only if the server has no data of its own, and before it writes to the volume. They use no
# `find`, which some images lack.

any_exists() {
  for candidate; do if [ -e "$candidate" ]; then return 0; fi; done
  return 1
}

# is_data_directory DIRECTORY PATTERNS. Where fsGroup has no effect, as on NFS, only the name of the directory may show.
is_data_directory() {
  if [ ! -r "$1" ] || [ ! -x "$1" ]; then
    case ${1##*/} in data | db | docker | pgdata | mysql | member | *.etcd | mnesia | jetstream) return 0 ;; esac
    return 1
  fi
  (cd "$1" && any_exists $2)
}

# find_other_data VOLUME PATTERNS [PREFIX...] succeeds if a directory has a file that matches one of the patterns, and
# sets `other` to that directory. Three levels cover Bitnami's directories below a subPath. Paths with one of the
# prefixes belong to the caller, such as an unfinished copy.
find_other_data() {
  searched=$1 data_patterns=$2
  shift 2
  for other in "$searched"/ "$searched"/*/ "$searched"/*/*/ "$searched"/*/*/*/; do
    for own_prefix in "$searched/lost+found/" "$@"; do
      case $other in "$own_prefix"*) continue 2 ;; esac
    done
    other=${other%/}
    if [ -d "$other" ] && is_data_directory "$other" "$data_patterns"; then return 0; fi
  done
  return 1
}
