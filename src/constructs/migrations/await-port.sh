# Waits until this pod can reach the servers. They may be restarting, and some network plug-ins apply a NetworkPolicy
# to a new pod only after some seconds. Each retry of a Job is a new pod, so retries would not help against that.
#
# Variables: ADDRESS, as HOST:PORT.

trap 'exit 143' TERM INT

# With the scheme telnet, curl sends nothing that a server would log as an error.
connections() {
  curl --silent --noproxy '*' --connect-timeout 2 --max-time 2 --output /dev/null --write-out '%{num_connects}' \
    "telnet://$ADDRESS" < /dev/null
}

until [ "$(connections)" = 1 ]; do
  echo "Waiting for $ADDRESS."
  sleep 2 & wait "$!"
done
