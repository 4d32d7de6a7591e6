# Reads and deletes Helm's records: Secrets, or ConfigMaps with HELM_DRIVER=configmap. `storage` prints their
# namespace.
# Values: release; values_file, which gets the values of the release.
objects() {
  records=$(storage) || exit 1
  manifest=$(helm get manifest "$release" -n "$records") ||
    fail "Helm has no release $release in the namespace $records." \
      "If another tool deploys the objects, run adopt again with: $live"
  printf '%s\n' "$manifest" | kubectl annotate --local -f - none- -o 'jsonpath={.kind}/{.metadata.name}{"\n"}'
}
input() { echo "helm get manifest $release -n $(storage)"; }
forget() {
  records=$(storage)
  found=$(kubectl -n "$records" get secret,configmap -l "owner=helm,name=$release" -o name)
  if [ -z "$found" ] && [ -e "$values_file" ]; then echo "Helm has forgotten $release already."; return; fi
  require_whole_input
  (umask 077; helm get values "$release" -n "$records" -o yaml > "$values_file.new")
  mv "$values_file.new" "$values_file"
  kubectl -n "$records" delete secret,configmap -l "owner=helm,name=$release"
  if helm status "$release" -n "$records" > /dev/null 2>&1; then
    fail "Helm still has $release: delete it in the storage of HELM_DRIVER."
  fi
}
