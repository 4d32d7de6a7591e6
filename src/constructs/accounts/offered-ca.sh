# Tells clients when they can rely on the certificate that the database issues. The Secret gets the CA under a second key
# once all servers have the certificate, and under a third once the pooler has it too. A pod that mounts such a key
# waits for it, so the old pods of an application serve until then. A key that has appeared stays.
#
# Variables: COMMON_NAME (the name of the StatefulSet), CERTIFICATE_SECRET, POOLER_SECRET (empty without a pooler).
# Also uses the variables issued, pairs and token_folder, and the functions api, encode and value_of.

#include ../scripts/library/object-fields.sh

# It exists while a rollout is awaited, which no watch of a Secret shows.
awaited=/logins/awaits-rollout

field() { printf '%s\n' "$fields" | awk -v path="$1" '$1 == path { print $2 }'; }

# has_certificate RESOURCE/NAME succeeds if each pod of that workload mounts the certificate. It sets `is_mixed` if only
# some do. `api` begins with the path of the core group, and curl resolves the dots.
has_certificate() {
  is_mixed=
  fields=$(api "../../../../apis/apps/v1/namespaces/$(cat "$token_folder/namespace")/$1" | object_fields)
  if field spec.template.spec.volumes.secret.secretName | grep -qxF "$CERTIFICATE_SECRET" &&
    [ "$(field status.observedGeneration)" = "$(field metadata.generation)" ]; then
    all=$(field status.replicas) updated=$(field status.updatedReplicas)
    if [ "${updated:-0}" = "${all:-0}" ]; then return 0; fi
    if [ "${updated:-0}" -gt 0 ]; then is_mixed=yes; fi
  fi
  touch "$awaited"
  return 1
}

# offer KEY RESOURCE/NAME
offer() { { [ -n "$(value_of "$issued" "$1")" ] || has_certificate "$2"; } && echo "$1 $(encode < "$pairs/trusted")"; }

offered_fields() {
  if offer offered-ca.crt "statefulsets/$COMMON_NAME" && [ -n "${POOLER_SECRET:-}" ]; then
    offer pooled-ca.crt "deployments/$COMMON_NAME-pooler" || true
  fi
}
