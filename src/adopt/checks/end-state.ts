/** Asks `plan` about the cluster after the old owner has let go. */
import { type PlanJudgement, failuresOf, readObjects } from './judgement';
import { plural } from '../../base/format';
import type { ClusterOptions } from '../../environment/options';
import type { Applier } from '../../manifest/applier';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, withMetadata } from '../../manifest/metadata';
import { plan } from '../../plan';
import { fateOf } from '../../plan/tools/fate';
import { removalOf } from '../../plan/tools/removal';
import { maySelect, selectsPodsOf } from '../release/labels';
import { titleOf } from '../release/ledger';
import { ownerTitle } from '../release/owner';
import { distinct, isAmong, isSameObject, namedBy, type Reference, referenceTo } from '../release/references';
import { applierOf, type Handover } from '../steps/handover';

/** The owner during the last steps, with the settings under which it deletes the most. */
function lastApplier({ release: { owner, sets }, isAlone }: Handover): Applier {
  // Without its records, Helm deletes nothing: as for a release that helmfile no longer lists.
  const spec = { prune: true, syncPolicy: { automated: { prune: true } }, suspend: isAlone };
  return { ...applierOf(owner!, sets[0], spec), ...(isAlone && { isRemoved: true }) };
}

/** @param replacing the new objects that have the name of an old one, and so may count as the owner's */
export function judgeEnd(handover: Handover, replacing: readonly JsonObject[], cluster: ClusterOptions): PlanJudgement {
  const { release, marks, marked, isAlone } = handover;
  const { owner, namespace } = release;
  const { others, rest } = handover.parts;
  if (owner === undefined) return { holds: [], failures: lostServices(handover, replacing) };
  const applier = lastApplier(handover);
  const removal = isAlone ? removalOf(applier, undefined, (each) => each) : undefined;
  const live = (reference: Reference, raw: JsonObject = {}): JsonObject => {
    const annotations = { ...annotationsOf(raw), ...(isAmong(reference, marked) && marks) };
    return withMetadata(raw, { namespace: reference.namespace, annotations });
  };
  const leaving = [...replacing.map((raw) => ({ ...referenceTo(raw, namespace), raw })), ...others];
  // An object that the input lacks may be the owner's, too. The application's own stay in its manifests.
  const unseen = leaving
    .flatMap((each) => namedBy(each.raw, each.namespace))
    .filter((reference) => !isAmong(reference, release.all) && isAmong(reference, handover.parts.named));
  const needed = distinct([...leaving, ...unseen]);
  const deleted = needed.filter((reference) => fateOf(live(reference), applier, removal).isDeleted);

  const staying = rest.map((object) => live(object, object.raw));
  const before = { ...readObjects([...staying, ...leaving.map((each) => live(each, each.raw))], 'cluster'), applier };
  const after = { ...readObjects(staying, 'release'), applier: isAlone ? undefined : applier };
  const failures = [
    ...deleted.map((reference) => `${titleOf(reference)} would be deleted when ${ownerTitle(owner)} lets go.`),
    ...lostServices(handover, replacing),
    ...failuresOf(plan(before, after, cluster)),
  ];
  const goesOn = rest.length === 0 ? '' : `, it keeps ${plural(rest.length, 'other object')}`;
  const holds =
    `plan: when ${ownerTitle(owner)} lets go, it deletes none of the ${needed.length} objects of the ` +
    `database${goesOn}, and the Services lead to the new pods.`;
  return { holds: failures.length > 0 ? [] : [holds], failures };
}

/** Clients know the database by the names of its Services. */
function lostServices({ release: { objects, sets: old } }: Handover, replacing: readonly JsonObject[]): string[] {
  const sets = replacing.filter(({ kind }) => kind === 'StatefulSet');
  return objects
    .filter((service) => old.some(({ raw }) => selectsPodsOf(service, raw)))
    .filter((service) => {
      const now = replacing.find((raw) => isSameObject(referenceTo(raw, service.namespace), service)) ?? service.raw;
      return !sets.some((raw) => maySelect(now, raw));
    })
    .map((service) => `${titleOf(service)} would lead to no pod, so its clients would not find the database.`);
}
