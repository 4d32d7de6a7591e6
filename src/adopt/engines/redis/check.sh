#!/bin/sh
# Checks that the official image can take the data.
# Values: pod, the first one; version, that of the new image; aof_enabled, 1 or 0; loads_modules.
set -eu
#include servers.sh

[ "$(ask "$pod" ping)" = PONG ] || fail "$pod does not accept the password of the Secret."
running=$(field "$pod" server "${product}_version")
case $running in "$version" | "$version".*) ;; *)
  fail "The server has version $running, not $version. Write that into the label" \
    "app.kubernetes.io/version of the StatefulSet in the input, and run adopt again."
esac
[ "$(field "$pod" persistence aof_enabled)" = "$aof_enabled" ] ||
  fail 'appendonly is not as in the input, so the new server would load another file.'
if ask "$pod" info persistence | grep -q '_status:err'; then fail "$pod cannot write its data to the volume."; fi
if [ "$loads_modules" = false ]; then
  if ask "$pod" info modules | grep -vE 'name=(vectorset|lua),' | grep '^module:'; then
    fail 'The new servers would not load these modules.'
  fi
fi
[ "$(ask "$pod" acl users | grep -cvx default)" = 0 ] ||
  fail 'There are other users than default, which the new servers would not have.' \
    'All other checks have passed: declare the users with addDatabase, and go on.'
echo 'The official image can take these data.'
