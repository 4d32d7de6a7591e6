# Sets ADDRESS for a client of the replica set in another pod.
#
# Uses the variables CERTIFICATES, HOST and NAME.

# mongosh writes its logs to HOME.
export HOME=/tmp
options=authSource=admin
# A CA that the database issues is missing until all servers have its certificate.
if [ -e "$CERTIFICATES/ca.crt" ]; then options="$options&tls=true&tlsCAFile=$CERTIFICATES/ca.crt"; fi
export ADDRESS="mongodb://$HOST/?replicaSet=$NAME&$options"
