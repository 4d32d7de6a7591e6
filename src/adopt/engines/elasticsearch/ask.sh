# ask PATH asks the local node. With `curl -u`, $password would be in the process list.
# Values: url, is_secure.
ask() {
  if [ "$is_secure" = true ]; then
    echo "Authorization: Basic $(printf %s "elastic:$password" | base64 | tr -d '\n')" | curl -H @- -fksS "$url/$1"
  else
    curl -fsS "$url/$1" < /dev/null
  fi
}
