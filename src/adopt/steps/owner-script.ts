/** The script that asks the old owner. Each of its checks fails if it does not find the owner or the sets. */
import { type Handover, OLD_VALUES } from './handover';
import { kubectlIn, shellWord } from '../../advice/kubectl';
import { groupedBy } from '../../manifest/grouped';
import { instanceOf, nameLabelOf } from '../release/labels';
import { LIVE_INPUT } from '../release/leftovers';
import { type Owner, OWNER_MARKS, ownerTitle } from '../release/owner';
import { isAmong, type Reference, resourceOf } from '../release/references';
import type { Release } from '../release/release';

const idOf = ({ kind, name }: Reference): string => `${kind}/${name}`;

/** Helm's records are Secrets, or ConfigMaps with HELM_DRIVER=configmap. */
const helm = (release: string): string => String.raw`release=${shellWord(release)}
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
  if [ -z "$found" ] && [ -e ${OLD_VALUES} ]; then echo "Helm has forgotten $release already."; return; fi
  whole
  (umask 077; helm get values "$release" -n "$records" -o yaml > ${OLD_VALUES}.new)
  mv ${OLD_VALUES}.new ${OLD_VALUES}
  kubectl -n "$records" delete secret,configmap -l "owner=helm,name=$release"
  if helm status "$release" -n "$records" > /dev/null 2>&1; then
    fail "Helm still has $release: delete it in the storage of HELM_DRIVER."
  fi
}`;

const flux = (owner: Owner, resource: string): string => `get() {
  ${kubectlIn(owner, `get ${resource} ${shellWord(owner.name)} "$@"`)}
}
paused() {
  [ "$(get -o 'jsonpath={.spec.suspend}')" = true ] ||
    fail "Flux does not show $owner as suspended. If its manifest has suspend: false, commit suspend: true."
}`;

const GONE = `gone() {
  found=$(get --ignore-not-found -o name)
  [ -z "$found" ] || fail "The cluster still has $owner."
}`;

/** The Application may be in another cluster than its objects. */
const argo = ({ name, namespace }: Owner): string => String.raw`application=${shellWord(name)}
argo() { kubectl ${'$'}{ARGOCD_CONTEXT:+"--context=$ARGOCD_CONTEXT"} "$@"; }
search() {
  argo get application.argoproj.io ${namespace ? `-n ${shellWord(namespace)}` : '-A'} \
    --field-selector "metadata.name=$application" "$@"
}
on() {
  verb=$1; shift
  place=$(search -o 'jsonpath={.items[*].metadata.namespace}') || place=
  case $place in '' | *' '*)
    fail "There is not exactly one Application $application." \
      'If Argo CD runs in another cluster, export ARGOCD_CONTEXT with the name of its context.'
  esac
  argo -n "$place" "$verb" application.argoproj.io "$application" "$@"
}
refresh() {
  on annotate --overwrite argocd.argoproj.io/refresh=normal > /dev/null || exit 1
  tries=0
  while true; do
    state=$(on get -o 'jsonpath={.metadata.annotations.argocd\.argoproj\.io/refresh}{.status.sync.status}') || exit 1
    case $state in Synced | OutOfSync) return ;; Unknown) fail "Argo CD cannot render $owner." ;; esac
    tries=$((tries + 1))
    [ "$tries" -lt 120 ] || fail "Argo CD does not refresh $owner."
    sleep 1
  done
}
# Without hooks, and without the objects that only the cluster has.
objects() {
  refresh
  all=$(on get -o 'jsonpath={range .status.resources[*]}{.kind}/{.name} {.hook}{.requiresPruning}{"\n"}{end}') || exit 1
  echo "$all" | sed -n 's/ $//p'
}
input() { echo "argocd app manifests $application"; }
pause() {
  automated=$(on get -o 'jsonpath={.spec.syncPolicy.automated}')
  if [ -n "$automated" ]; then echo "$automated" > automated.json; fi
  on patch --type=merge -p '{"spec":{"syncPolicy":{"automated":null}}}'
  # The time in which a parent would undo it.
  sleep 5
}
paused() {
  state=$(on get -o 'jsonpath={.spec.syncPolicy.automated}{.operation}')
  [ -z "$state" ] || fail "Argo CD still syncs $owner." \
    'Pause its parent, or add /spec/syncPolicy to ignoreApplicationDifferences of its ApplicationSet.'
}
resume() {
  refresh
  if [ ! -e automated.json ]; then echo "Sync $owner: it had no automated sync."; return; fi
  on patch --type=merge -p "{\"spec\":{\"syncPolicy\":{\"automated\":$(cat automated.json)}}}"
}
gone() {
  found=$(search -o name)
  [ -z "$found" ] || fail "The cluster still has $owner."
}`;

function functionsOf(owner: Owner): string {
  switch (owner.tool) {
    case 'Helm':
      return `storage() { echo ${shellWord(owner.namespace)}; }\n${helm(owner.release!)}`;
    case 'Flux HelmRelease':
      return `${flux(owner, 'helmrelease.helm.toolkit.fluxcd.io')}
storage() {
  get -o 'jsonpath={.status.storageNamespace}' | grep . || fail "Flux shows no storageNamespace for $owner."
}
${helm(owner.release!)}
${GONE}`;
    case 'Flux Kustomization':
      return String.raw`${flux(owner, 'kustomization.kustomize.toolkit.fluxcd.io')}
objects() {
  entries=$(get -o 'jsonpath={range .status.inventory.entries[*]}{.id}{"\n"}{end}') || exit 1
  echo "$entries" | awk -F _ '{ print $NF "/" $2 }'
}
input() { echo "$live, and the kinds of these objects"; }`;
    default:
      return argo(owner);
  }
}

/** The beginning of the names of the database's objects, such as `shop-redis` for the set `shop-redis-master`. */
function prefixOf({ sets: [set] }: Release): string {
  const fullName = `${instanceOf(set)}-${nameLabelOf(set)}`;
  return set.name.startsWith(fullName) && set.name.replace(/-(?:primary|master|node|controller)$/, '') === fullName
    ? fullName
    : set.name;
}

/** A cluster may have a tool that the input does not show, because the input is a rendering or a file. */
function otherOwners({ owner, sets }: Release): string {
  const unexpected = OWNER_MARKS.slice(0, owner && OWNER_MARKS.findIndex(({ tool }) => tool === owner.tool));
  const path = unexpected.map(({ field, key }) => `{.metadata.${field}.${key.replaceAll('.', '\\.')}}`).join('');
  return path === ''
    ? ''
    : sets
        .map(
          (set) => `
  other=$(${kubectlIn(set, `get ${resourceOf(set)} -o ${shellWord(`jsonpath=${path}`)}`)})
  [ -z "$other" ] || fail "Helm, Flux or Argo CD deploys the sets as $other, and the input does not show that." \\
    "Run adopt again with: $live"`,
        )
        .join('');
}

/** Lines that fail unless the objects exist, and are not being deleted. */
function existing(objects: readonly Reference[]): string {
  const required = groupedBy(
    objects.filter(({ isOptional }) => !isOptional),
    ({ namespace }) => namespace,
  );
  return [...required.values()]
    .map(
      (group) => `
  ending=$(${kubectlIn(group[0], `get ${group.map(resourceOf).join(' ')} -o 'jsonpath={..deletionTimestamp}'`)})
  [ -z "$ending" ] || fail 'An object that has to stay is being deleted. Restart no pod before you have saved it.'`,
    )
    .join('');
}

export function ownerScript({ release, isAlone, marked }: Handover): string {
  const { owner, sets, all } = release;
  // The set that follows a Deployment does not exist at first.
  const old = marked.filter((each) => each.kind !== 'StatefulSet' || isAmong(each, all));
  const prefix = isAlone ? '/' : `/${prefixOf(release)}`;
  const known = [...new Set([...all, ...marked].map(idOf))].filter((each) => each.includes(prefix));
  const asking =
    owner &&
    String.raw`owner=${shellWord(ownerTitle(owner))}
sets=${shellWord(sets.map(idOf).join('\n'))}
known=${shellWord(known.join('\n'))}
${functionsOf(owner)}
whole() {
  deployed=$(objects)
  if echo "$sets" | grep -vxF "$deployed"; then fail "These sets are not among the objects of $owner."; fi
  if echo "$deployed" | grep -F ${shellWord(prefix)} | grep -vxF "$known"; then
    fail "The input lacks these objects of $owner, so the last steps could lose them. Run adopt again with: $(input)"
  fi
}
released() {
  deployed=$(objects)
  if echo "$sets" | grep -xF "$deployed"; then fail "These sets are still among the objects of $owner."; fi
}
`;
  return `#!/bin/sh
# Asks the old owner of the database. The argument names a function.
set -eu
fail() { echo "$*" >&2; exit 1; }
live=${shellWord(LIVE_INPUT.replace('kubectl', `kubectl -n ${release.namespace}`))}
${asking ?? ''}check() {${otherOwners(release)}${owner ? '\n  whole' : ''}${existing(old)}
}
kept() {${existing(marked)}
}
"$1"
`;
}
