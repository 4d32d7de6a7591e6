/** The script that asks the old owner. Each of its checks fails if it does not find the owner or the sets. */
import { type Handover, OLD_VALUES } from './handover';
import { scriptFile, type ScriptValues } from './script';
import { instanceOf, nameLabelOf } from '../release/labels';
import { LIVE_INPUT } from '../release/leftovers';
import { type Owner, OWNER_MARKS, ownerTitle } from '../release/owner';
import { isAmong, resourceName, type Reference } from '../release/references';
import type { Release } from '../release/release';

const kindAndName = ({ kind, name }: Reference): string => `${kind}/${name}`;

export function ownerScript(handover: Handover): string {
  const { owner } = handover.release;
  if (owner === undefined) return scriptFile('steps/owner/none.sh', objectValues(handover));
  const values = { ...objectValues(handover), ...inventoryValues(handover, owner), owner_namespace: owner.namespace };
  const helm = { release: owner.release ?? '', values_file: OLD_VALUES };
  switch (owner.tool) {
    case 'Helm':
      return scriptFile('steps/owner/helm.sh', { ...values, ...helm });
    case 'Flux HelmRelease':
      return scriptFile('steps/owner/helm-release.sh', {
        ...values,
        ...helm,
        owner_resource: 'helmrelease.helm.toolkit.fluxcd.io',
        owner_name: owner.name,
      });
    case 'Flux Kustomization':
      return scriptFile('steps/owner/kustomization.sh', {
        ...values,
        owner_resource: 'kustomization.kustomize.toolkit.fluxcd.io',
        owner_name: owner.name,
      });
    default:
      return scriptFile('steps/owner/argo-cd.sh', { ...values, application: owner.name });
  }
}

/** The values of owner/objects.sh. */
function objectValues({ release, marked }: Handover): ScriptValues {
  const line = (reference: Reference): string => `${reference.namespace} ${resourceName(reference)}`;
  const required = marked.filter(({ isOptional }) => !isOptional);
  // The set that follows a Deployment does not exist at first.
  const existing = required.filter((object) => object.kind !== 'StatefulSet' || isAmong(object, release.all));
  return {
    live: LIVE_INPUT.replace('kubectl', `kubectl -n ${release.namespace}`),
    other_marks: otherMarksPath(release.owner),
    old_sets: release.sets.map(line),
    old_objects: existing.map(line),
    kept_objects: required.map(line),
  };
}

/** The values of owner/inventory.sh. */
function inventoryValues({ release, isAlone, marked }: Handover, owner: Owner): ScriptValues {
  const prefix = isAlone ? '/' : `/${namePrefix(release)}`;
  const known = new Set([...release.all, ...marked].map(kindAndName));
  return {
    owner: ownerTitle(owner),
    sets: release.sets.map(kindAndName),
    known: [...known].filter((line) => line.includes(prefix)),
    prefix,
  };
}

/** A JSONPath for the marks of the tools that could deploy through this owner, as Flux does through Helm. */
function otherMarksPath(owner: Owner | undefined): string {
  const end = owner && OWNER_MARKS.findIndex(({ tool }) => tool === owner.tool);
  const marks = OWNER_MARKS.slice(0, end);
  return marks.map(({ field, key }) => `{.metadata.${field}.${key.replaceAll('.', '\\.')}}`).join('');
}

/** The beginning of the names of the database's objects, such as `shop-redis` for the set `shop-redis-master`. */
function namePrefix({ sets: [set] }: Release): string {
  const fullName = `${instanceOf(set)}-${nameLabelOf(set)}`;
  return set.name.startsWith(fullName) && set.name.replace(/-(?:primary|master|node|controller)$/, '') === fullName
    ? fullName
    : set.name;
}
