#!/bin/sh
# Copies pgBackRest out of this image, with its libraries, the loader and the public CAs. `bin/pgbackrest` of the copy
# then runs in any image that has /bin/sh.
#
# Values: copy_folder.

set -eu
#include ../../../scripts/library/refuse.sh
#include ../../../toolkit/images/copy-program.sh
if ! program=$(command -v pgbackrest); then refuse pgbackrest-not-copied; exit 1; fi
copy_program "$program"
for roots in /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/certs/ca-certificates.crt; do
  if [ -s "$roots" ]; then cp -fL "$roots" "$copy_folder/ca.crt"; fi
done

# pgBackRest starts its workers by argv[0]. The nss_wrapper and the settings of the other image may not fit the copy.
cat > "$copy_folder/bin/pgbackrest" << END
#!/bin/sh
unset LD_PRELOAD PGSERVICE
OPENSSL_CONF=/dev/null exec $copy_folder/pgbackrest --inhibit-cache --library-path $copy_folder/system \\
  --argv0 $copy_folder/bin/pgbackrest $copy_folder/system/pgbackrest "\$@"
END
chmod 755 "$copy_folder/bin/pgbackrest"
version=$("$copy_folder/bin/pgbackrest" version)
echo "Copied $version."
