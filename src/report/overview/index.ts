/** A short text of the manifests, with a paragraph for each object that has a choice in it. */
import { factsOfBackups, factsOfSource } from './backups';
import { factsOfObject, titleOf } from './objects';
import { type Fact, factsOfPods, factsOfSet } from './workloads';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { isWorkload } from '../../manifest/workloads';
import type { Subject } from '../../subject';

/** Their names follow from the names of the Roles and workloads. */
const IMPLIED_KINDS = ['ServiceAccount', 'RoleBinding'];
const LABEL_WIDTH = 10;

export function overviewText(sets: readonly Subject[], manifests: Manifests): string {
  const { services, claims, storageClasses, disruptionBudgets, autoscalers, others } = manifests;
  const remaining = others.filter((object) => !isWorkload(object) && !IMPLIED_KINDS.includes(object.kind));
  const objects = [...services, ...claims, ...storageClasses, ...disruptionBudgets, ...autoscalers, ...remaining];
  return [
    ...sets.map((set) =>
      paragraph(set.manifest, [
        ...factsOfPods(set.manifest),
        ...factsOfSet(set, manifests),
        ...factsOfBackups(set, manifests),
        ...factsOfSource(set, manifests),
      ]),
    ),
    ...others.filter(isWorkload).map((workload) => paragraph(workload, factsOfPods(workload))),
    ...objects.map((object) => paragraph(object, factsOfObject(object))),
  ].join('\n');
}

function paragraph(object: WrittenObject, facts: readonly Fact[]): string {
  const title = titleOf(object);
  const known = facts.filter(([, text]) => text !== undefined && text !== '');
  if (known.length === 1) return `${title}: ${known[0].join(' ')}`;
  return [title, ...known.map(([label, text]) => `  ${label.padEnd(LABEL_WIDTH)} ${text}`)].join('\n');
}
