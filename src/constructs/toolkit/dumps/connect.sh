# Completes the remote `store` of rclone. Sets `dumps` to the remote for dumps, and `suffix` to the end of their names
# in the store. Records are never encrypted, so that one path can have dumps of both kinds.
#
# Variables: those of store.sh. If the user has named them, KEY_FOLDER, ENCRYPTION_FOLDER and CA_FOLDER.
# Also uses the variables RCLONE_CONFIG_STORE_ENDPOINT and STORE.

#include store.sh
#include newest-in-store.sh
#include entries.sh

# Without the slash, rclone asks whether the path is a file, which a key that only writes may not do.
store=$store/

# set_key OPTION ENTRY [PREFIX]
set_key() {
  value=$(print_entry "$KEY_FOLDER/$2" secretName)
  export "RCLONE_CONFIG_STORE_$1=${3:-}${value#\?}"
}

case ${KEY_FOLDER:+$RCLONE_CONFIG_STORE_TYPE} in
  s3)
    set_key ACCESS_KEY_ID AWS_ACCESS_KEY_ID
    set_key SECRET_ACCESS_KEY AWS_SECRET_ACCESS_KEY
    ;;
  gcs) set_key SERVICE_ACCOUNT_CREDENTIALS key.json ;;
  azureblob)
    if [ -e "$KEY_FOLDER/AZURE_STORAGE_SAS_TOKEN" ]; then
      endpoint=${RCLONE_CONFIG_STORE_ENDPOINT:-https://$RCLONE_CONFIG_STORE_ACCOUNT.blob.core.windows.net}
      set_key SAS_URL AZURE_STORAGE_SAS_TOKEN "$endpoint/${STORE%%/*}?"
    else
      set_key KEY AZURE_STORAGE_KEY
    fi
    ;;
esac

read_authority
# Go also reads the directory of the public CAs, which the services for workload identities need.
if [ -n "$authority" ]; then export SSL_CERT_FILE="$authority"; fi

dumps=$store suffix=''
if [ -n "${ENCRYPTION_FOLDER:-}" ]; then
  dumps=encrypted: suffix=.enc
  passphrase=$(print_entry "$ENCRYPTION_FOLDER/passphrase" encryptionSecretName)
  RCLONE_CONFIG_ENCRYPTED_PASSWORD=$(printf '%s\n' "$passphrase" | rclone --config= obscure -)
  export RCLONE_CONFIG_ENCRYPTED_PASSWORD RCLONE_CONFIG_ENCRYPTED_TYPE=crypt RCLONE_CONFIG_ENCRYPTED_REMOTE="$store" \
    RCLONE_CONFIG_ENCRYPTED_FILENAME_ENCRYPTION=off RCLONE_CONFIG_ENCRYPTED_SUFFIX=$suffix
fi

records=$(mktemp -d)
# is_stored FILE looks into the listing of `list_store "$records"`.
is_stored() { sed 's/ [0-9]*$//' "$records/listing" | grep -qxF -e "$1"; }
# copy_file FILE FROM TO [OPTION] lists no directory. It succeeds for a file that is missing.
copy_file() {
  printf '%s\n' "$1" > "$records/names"
  shift
  copy --no-traverse "--files-from-raw=$records/names" "$@"
}
