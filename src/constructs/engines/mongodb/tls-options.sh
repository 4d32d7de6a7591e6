# Sets OPTIONS, which ends the connection strings of a server to its peers. It is empty without encryption.
#
# Uses the variables CERTIFICATES and TLS_OPTIONAL.

export OPTIONS=${CERTIFICATES:+"&tls=true&tlsCAFile=$CERTIFICATES/ca.crt"}
# See accounts/offered-ca.sh.
all_offer_tls() { [ -e "$CERTIFICATES/offered-ca.crt" ]; }
if [ -n "${TLS_OPTIONAL:-}" ] && ! all_offer_tls; then OPTIONS=; fi
