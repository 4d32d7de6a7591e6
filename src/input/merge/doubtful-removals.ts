/** Keeps a typing error from looking like the removal of objects, or of releases with their data. */
import { type Compared, isJudged } from './compare';
import { declaredOf } from './groups';
import { isUnreadable, REMOVED_API } from '../../manifest/findings';
import { allObjects, kindAndName, mapLists } from '../../manifest/objects';
import { lineageOf } from '../gitops/lookup';
import { asNote, notEvaluated } from '../units/left-out';
import type { Unit } from '../units/unit';

export function withoutDoubtfulRemovals(all: readonly Compared[]): readonly Compared[] {
  const hasUnreadable = all.some(
    ({ pair, after }) =>
      after?.diagnostics.some(isUnreadable) || pair.after?.units.some((unit) => 'hasSyntaxError' in unit),
  );
  const oldUnits = (some: readonly Compared[]) =>
    new Set(some.flatMap(({ pair }) => pair.before?.units.map(identityOf) ?? []));
  const unjudged = oldUnits(all.filter((unit) => unit.hidesRemovals ?? (!isJudged(unit) && unit.leftOut.length > 0)));
  const refused = oldUnits(all.filter((unit) => unit.after?.refused !== undefined));
  return all.map((compared) => {
    const { pair } = compared;
    const declared = pair.after === undefined ? declaredOf(pair.before!) : undefined;
    if (declared === undefined) return withoutUnreadObjects(compared);
    const ancestors = lineageOf(declared.parent).map(identityOf);
    // A parent that cannot be rendered prunes nothing.
    if (ancestors.some((unit) => refused.has(unit))) return { pair, leftOut: [] };
    if (!hasUnreadable && !ancestors.some((unit) => unjudged.has(unit))) return compared;
    const finding = notEvaluated(declared.id, 'input that is not read may still declare it', 'correct that input');
    return { pair, leftOut: [asNote({ ...finding, where: declared.applier.where })] };
  });
}

/** The search for declarations makes other objects for the same units. */
const identityOf = (unit: Unit) => unit.declared ?? unit.name;

/** Leaves out the old objects that a document with a mistake may still define. */
function withoutUnreadObjects(compared: Compared): Compared {
  const { before, after } = compared;
  if (before === undefined || after === undefined) return compared;
  const hasMistake = after.diagnostics.some((found) => isUnreadable(found) && found.rule !== REMOVED_API);
  if (!hasMistake) return compared;
  const read = new Set(allObjects(after.manifests).map(kindAndName));
  const manifests = mapLists(before.manifests, (objects) => objects.filter((object) => read.has(kindAndName(object))));
  return { ...compared, before: { ...before, manifests } };
}
