# Sets ADDRESS for a client of the replica set in another pod.
#
# Uses the variables HOST and NAME.

# mongosh writes its logs to HOME.
export HOME=/tmp
options=authSource=admin
if [ -n "$CERTIFICATES" ]; then options="$options&tls=true&tlsCAFile=$CERTIFICATES/ca.crt"; fi
export ADDRESS="mongodb://$HOST/?replicaSet=$NAME&$options"
