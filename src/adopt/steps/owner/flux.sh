# Values: owner_resource, owner_name and owner_namespace, for the HelmRelease or Kustomization.
get() {
  kubectl -n "$owner_namespace" get "$owner_resource" "$owner_name" "$@"
}
paused() {
  [ "$(get -o 'jsonpath={.spec.suspend}')" = true ] ||
    fail "Flux does not show $owner as suspended. If its manifest has suspend: false, commit suspend: true."
}
