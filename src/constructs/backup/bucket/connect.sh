# Completes the remote `store` of rclone. Sets `dumps` to the remote for dumps, and `suffix` to the end of their names
# in the store. Records are never encrypted, so that one path can have dumps of both kinds.
#
# Variables: those of store.sh and bucket-key.sh. If the user has named it, ENCRYPTION_FOLDER.

#include ../../toolkit/dumps/store.sh
#include ../../toolkit/dumps/newest-in-store.sh
#include ../../bucket/entries.sh

#include ../../toolkit/dumps/bucket-key.sh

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
