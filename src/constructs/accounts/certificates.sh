# Creates and checks certificates with OpenSSL. A pair NAME is the files NAME.crt and NAME.key in `pairs`.
#
# Uses the variables OPENSSL and pairs.

# The clock of a client may be behind by so many seconds.
backdating=3600

openssl() { "$OPENSSL" "$@" 2>> "$pairs/errors"; }
time_in() { date -u -d "@$(($(date +%s) + $1))" +%Y%m%d%H%M%SZ; }

is_pair() {
  public_key=$(openssl x509 -in "$pairs/$1.crt" -noout -pubkey) &&
    [ "$(openssl pkey -in "$pairs/$1.key" -passin pass: -pubout)" = "$public_key" ]
}
# lasts NAME SECONDS
lasts() { openssl x509 -in "$pairs/$1.crt" -noout -checkend "$2" > /dev/null; }
# is_signed_by NAME FILE
is_signed_by() { openssl verify -trusted "$pairs/$2" -partial_chain "$pairs/$1.crt" > /dev/null; }
names_in() { openssl x509 -in "$pairs/$1.crt" -noout -ext subjectAltName | tr , '\n' | sed -n 's/^ *DNS://p' | sort -u; }

# sign NAME SECONDS OPTION... signs the file `request` with the extensions on stdin. Unlike `x509`, the command `ca`
# takes a start and an end in each release.
sign() {
  signed=$pairs/$1.crt seconds=$2
  shift 2
  cat > "$pairs/extensions"
  : > "$pairs/index"
  printf '%s\n' '[own]' "database = $pairs/index" 'rand_serial = yes' 'default_md = sha256' 'policy = any' '[any]' \
    'commonName = optional' > "$pairs/settings"
  openssl ca -batch -notext -preserveDN -config "$pairs/settings" -name own -outdir "$pairs" -in "$pairs/request" \
    -extfile "$pairs/extensions" -startdate "$(time_in "-$backdating")" -enddate "$(time_in "$seconds")" -out "$signed" "$@"
}

# request_for NAME BITS COMMON_NAME creates a key in PKCS#8, which servers in Java need.
request_for() {
  openssl genpkey -algorithm RSA -pkeyopt "rsa_keygen_bits:$2" -out "$pairs/$1.key" &&
    openssl req -new -key "$pairs/$1.key" -subj "/CN=$3" -out "$pairs/request"
}

# sign_authority NAME SECONDS
sign_authority() {
  printf '%s\n' 'basicConstraints = critical, CA:true' 'keyUsage = critical, keyCertSign, cRLSign' \
    'subjectKeyIdentifier = hash' | sign "$1" "$2" -selfsign -keyfile "$pairs/$1.key"
}
# create_authority NAME SECONDS. Some clients find the issuer by its name alone, so no two have the same one.
create_authority() { request_for "$1" 3072 "cdk8s-stateful CA $(openssl rand -hex 8)" && sign_authority "$1" "$2"; }
# extend_authority NAME SECONDS keeps its key and its name, so clients with the earlier certificate go on trusting it.
extend_authority() {
  openssl x509 -x509toreq -in "$pairs/$1.crt" -key "$pairs/$1.key" -out "$pairs/request" && sign_authority "$1" "$2"
}

# create_certificate NAME SECONDS AUTHORITY COMMON_NAME HOSTS. Servers also show it to each other. Without hosts, it is
# only for a client.
create_certificate() {
  request_for "$1" 2048 "$4" &&
    printf '%s\n' 'basicConstraints = critical, CA:false' 'keyUsage = critical, digitalSignature, keyEncipherment' \
      "extendedKeyUsage = ${5:+serverAuth, }clientAuth" 'subjectKeyIdentifier = hash' 'authorityKeyIdentifier = keyid' \
      "${5:+subjectAltName = $(printf '%s\n' "$5" | sed 's/^/DNS:/' | paste -s -d , -)}" |
    sign "$1" "$2" -cert "$pairs/$3.crt" -keyfile "$pairs/$3.key"
}
