# Checks of the objects, whatever deploys them.
# Values: live, the command that prints the live objects; other_marks, a JSONPath of the marks of other tools;
# old_sets, old_objects and kept_objects, with a line NAMESPACE KIND/NAME for each object.
#include ../fail.sh

# fields OBJECTS JSONPATH prints the fields of each object, and fails if an object is missing.
fields() {
  while read -r namespace resource <&3; do
    if [ -n "$resource" ]; then kubectl -n "$namespace" get -o "jsonpath=$2" -- "$resource" || exit 1; fi
  done 3<< END
$1
END
}

# The cluster may have a tool that the input does not show, because the input is a rendering or a file.
require_no_other_owner() {
  [ -n "$other_marks" ] || return 0
  marks=$(fields "$old_sets" "$other_marks"'{"\n"}')
  other=$(printf '%s\n' "$marks" | sed -n '/./{p;q;}')
  [ -z "$other" ] || fail "Helm, Flux or Argo CD deploys the sets as $other, and the input does not show that." \
    "Run adopt again with: $live"
}

require_existing() {
  ending=$(fields "$1" '{..deletionTimestamp}')
  [ -z "$ending" ] || fail 'An object that has to stay is being deleted. Restart no pod before you have saved it.'
}

kept() { require_existing "$kept_objects"; }
