#!/bin/sh
# Name: shared/copy-openssl.sh
# Copies OpenSSL out of this image, for issue-certificate.sh. So no further container keeps running for it.
#
# Values: copy_folder.

set -eu
#include ../scripts/library/refuse.sh
#include ../toolkit/images/copy-program.sh
if ! program=$(command -v openssl) || ! command -v getconf > /dev/null || ! getconf GNU_LIBC_VERSION > /dev/null; then
  refuse openssl-not-copied
  exit 1
fi
copy_program "$program"
cat > "$copy_folder/bin/openssl" << END
#!/bin/sh
OPENSSL_CONF=/dev/null exec $copy_folder/openssl --inhibit-cache --library-path $copy_folder/system \\
  $copy_folder/system/openssl "\$@"
END
chmod 755 "$copy_folder/bin/openssl"
version=$("$copy_folder/bin/openssl" version)
echo "Copied $version."
