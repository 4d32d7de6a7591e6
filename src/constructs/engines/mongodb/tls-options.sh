# Sets OPTIONS, which ends the connection strings of a server to its peers. It is empty without encryption.
#
# Uses the variable CERTIFICATES.

export OPTIONS=${CERTIFICATES:+"&tls=true&tlsCAFile=$CERTIFICATES/ca.crt"}
