# write_keystore FILE writes the key and the certificate to one file. The rename keeps a server that watches the file
# from reading half of it.
#
# Uses the variable CERTIFICATES.

write_keystore() { cat "$CERTIFICATES/tls.key" "$CERTIFICATES/tls.crt" > "$1.new" && mv "$1.new" "$1"; }
