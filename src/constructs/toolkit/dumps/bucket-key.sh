# Gives the remote `store` of rclone its key and its CA. Needs store.sh and entries.sh.
#
# Variables: if the user has named them, KEY_FOLDER and CA_FOLDER.
# Also uses the variables RCLONE_CONFIG_STORE_ENDPOINT and STORE, and the functions print_entry and read_authority.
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
