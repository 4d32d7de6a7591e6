# Gives restic the key, the CA and the passphrase of its repository. Needs refuse.sh.
#
# Variables: RESTIC_REPOSITORY, MEMORY_LIMIT in bytes, and if the user has named them, KEY_FOLDER, CA_FOLDER and
# ENCRYPTION_FOLDER. Values: work_folder.

#include ../bucket/entries.sh

# The cgroup would kill the whole container, and its pod would not be ready. With this limit, only restic fails.
ulimit -d "$((MEMORY_LIMIT * 9 / 10240))"
export GOMEMLIMIT="$((MEMORY_LIMIT * 6 / 10))" RESTIC_PROGRESS_FPS=0.0167 RESTIC_CACHE_DIR="$work_folder/cache" TZ=UTC
export TMPDIR="$work_folder/tmp"
rm -rf "$TMPDIR"
mkdir "$TMPDIR"

# set_key VARIABLE ENTRY
set_key() {
  require_entry "$KEY_FOLDER/$2" secretName
  export "$1=$(print_entry "$KEY_FOLDER/$2" secretName)"
}

open_repository() {
  case ${KEY_FOLDER:+$RESTIC_REPOSITORY} in
    s3:*)
      set_key AWS_ACCESS_KEY_ID AWS_ACCESS_KEY_ID
      set_key AWS_SECRET_ACCESS_KEY AWS_SECRET_ACCESS_KEY
      ;;
    gs:*)
      export GOOGLE_APPLICATION_CREDENTIALS="$TMPDIR/key.json"
      print_entry "$KEY_FOLDER/key.json" secretName > "$GOOGLE_APPLICATION_CREDENTIALS"
      ;;
    azure:*)
      if [ -e "$KEY_FOLDER/AZURE_STORAGE_SAS_TOKEN" ]; then
        set_key AZURE_ACCOUNT_SAS AZURE_STORAGE_SAS_TOKEN
      else
        set_key AZURE_ACCOUNT_KEY AZURE_STORAGE_KEY
      fi
      ;;
  esac
  read_authority
  # Go also reads the directory of the public CAs, which the services for workload identities need.
  if [ -n "$authority" ]; then export SSL_CERT_FILE="$authority"; fi
  if [ -z "${ENCRYPTION_FOLDER:-}" ]; then return 0; fi
  RESTIC_PASSWORD=$(print_entry "$ENCRYPTION_FOLDER/passphrase" encryptionSecretName)
  export RESTIC_PASSWORD
}

password_option=--insecure-no-password
if [ -n "${ENCRYPTION_FOLDER:-}" ]; then password_option=$password_option=false; fi
run_restic() { restic "$password_option" "$@"; }

# until_stopped FUNCTION ends at once when the pod is deleted, and lets restic remove its lock.
until_stopped() {
  trap 'killall -q restic || true; sleep 2; exit 143' TERM
  "$1" &
  wait "$!"
}

# refuse_status STATUS explains a failure of restic, and exits.
# https://restic.readthedocs.io/en/stable/075_scripting.html#exit-codes
refuse_status() {
  case $1 in
    10) refuse volume-backups-missing ;;
    12) refuse volume-backups-passphrase ;;
    *) refuse volume-backups-restic ;;
  esac
  exit 1
}
