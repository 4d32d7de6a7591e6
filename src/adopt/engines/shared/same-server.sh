#include ../../steps/fail.sh

# require_same_server VERSION fails unless the running server is the one that the input describes.
# Values: version, user.
require_same_server() {
  case $1 in "$version" | "$version"[!0-9]*) ;; *)
    fail "The server has version $1, not $version." \
      'Write that into the label app.kubernetes.io/version of the StatefulSet in the input, and run adopt again.'
  esac
  [ "$(id -u)" = "$user" ] ||
    fail "The server runs as the user $(id -u), not $user. Write that as runAsUser in the input, and run adopt again."
}
