# Access to the backups of one database in a bucket. Each history is a stanza of pgBackRest, and has a name such as
# shop_17_3fa2b1c9: the namespace, the major version, and the checksum of own-history.sh.
#
# Values: configuration, copy_folder.
# Also uses the variable AWS_REGION.

#include ../../../scripts/library/print-text.sh
PATH=$copy_folder/bin:$PATH

# setting NAME prints a value of the file that bucket-settings.ts has written.
setting() { sed -n "s/^$1=//p" "$PGBACKREST_CONFIG"; }

# pass_key FILE OPTION fails if the Secrets lack that entry. Files follow a rotation, and variables would not.
pass_key() { [ -e "$keys/$1" ] && export "PGBACKREST_REPO1_$2=$(print_text "$keys/$1" | tr -d '\n')"; }

# pass_file FILE OPTION passes the path of a copy, which other processes may be reading.
pass_file() {
  [ -e "$keys/$1" ] || return
  copy=/dev/shm/${keys##*/}-$1
  written=$(mktemp "$copy.XXXXXX") && print_text "$keys/$1" > "$written" && mv "$written" "$copy" &&
    export "PGBACKREST_REPO1_$2=$copy"
}

# Opt-in regions, GovCloud and China accept no token of the global STS. EKS sets AWS_REGION to that of the cluster, for
# which a private VPC has its endpoint. Releases before 2.59 lack the option, and would warn at each call.
pass_web_identity() {
  export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
  pgbackrest help repo-ls repo-s3-sts-host > /dev/null 2>&1 || return 0
  sts_host=sts.${AWS_REGION:-$(setting repo1-s3-region)}.amazonaws.com
  case $sts_host in sts.cn-*) sts_host=$sts_host.cn ;; esac
  export PGBACKREST_REPO1_S3_STS_HOST="$sts_host"
}

# pgBackRest names an option that is missing.
pass_login() {
  case $(setting repo1-type),$(setting repo1-s3-key-type) in
    s3,shared) pass_key AWS_ACCESS_KEY_ID S3_KEY && pass_key AWS_SECRET_ACCESS_KEY S3_KEY_SECRET ;;
    s3,auto)
      # EKS sets these variables, for Pod Identity and for IRSA.
      if [ -n "${AWS_CONTAINER_CREDENTIALS_FULL_URI:-}" ]; then export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id; fi
      if [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE:-}" ]; then pass_web_identity; fi
      ;;
    gcs,) pass_file key.json GCS_KEY ;;
    azure,)
      if pass_key AZURE_STORAGE_SAS_TOKEN AZURE_KEY; then export PGBACKREST_REPO1_AZURE_KEY_TYPE=sas; return; fi
      pass_key AZURE_STORAGE_KEY AZURE_KEY
      ;;
  esac
}

# use_bucket backups|initial-data. Use the two in separate shells. Labels of backups have the local time.
use_bucket() {
  export PGBACKREST_CONFIG="$configuration/$1.ini" TZ=UTC
  keys=$(setting keys)
  pass_key passphrase CIPHER_PASS || true
  pass_file ca.crt STORAGE_CA_FILE || export PGBACKREST_REPO1_STORAGE_CA_FILE="$copy_folder/ca.crt"
  pass_login || true
}

release_of_history() { echo "$1" | cut -d _ -f 2; }

# last_wal_file HISTORY prints the path of its last WAL segment, or nothing. The file is called SEGMENT-SHA1.zst.
last_wal_file() (
  archive=archive/$1/$(release_of_history "$1")-1
  folders=$(pgbackrest repo-ls --sort=desc --filter='^[0-9A-F]{16}$' "$archive") || exit
  for folder in $folders; do
    files=$(pgbackrest repo-ls --sort=desc --filter='^[0-9A-F]{24}-' "$archive/$folder") || exit
    for file in $files; do echo "$archive/$folder/$file"; exit; done
  done
)
segment_in() { echo "${1##*/}" | cut -c 1-24; }
