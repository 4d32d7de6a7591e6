/** Names the fields of Flux and Argo CD that may change the plan of a unit, and that are not read. */
import { declaredOf, type Group, objectTitle } from './groups';
import { changesIgnoredField, type Update } from './ignored-differences';
import { groupsIn, type UnitPair } from './pairs';
import { same } from '../../manifest/compare';
import type { Diagnostic } from '../../manifest/diagnostic';
import { type UnreadField, unreadFields } from '../gitops/fields';
import { asNote, notEvaluated } from '../units/left-out';
import { allObjects, kindAndName } from '../../manifest/objects';
import type { UnitVersion } from '../../plan/units/unit';

/** The unread fields of the applier, of its sources, and of the ApplicationSet that generates it. */
function fieldsOf(group: Group | undefined): (UnreadField & { readonly title: string; readonly key: string })[] {
  const declared = group && declaredOf(group);
  if (declared === undefined) return [];
  const { applier, sourceObjects = [] } = declared;
  const objects = [applier.object, ...sourceObjects];
  if (applier.parent?.object.kind === 'ApplicationSet') objects.push(applier.parent.object);
  return objects.flatMap((object) =>
    unreadFields(object).map((field) => ({
      ...field,
      title: objectTitle(object),
      key: `${object.kind} ${field.path}`,
    })),
  );
}

/** Whether the tool may render the unit from other input, or with another program. */
export const mayRenderOtherwise = (group: Group): boolean => fieldsOf(group).some(({ use }) => use === 'rendering');

function updatesIn(before: UnitVersion | undefined, after: UnitVersion | undefined): Update[] {
  if (before === undefined || after === undefined) return [];
  const oldObjects = Map.groupBy(allObjects(before.manifests), kindAndName);
  return allObjects(after.manifests).flatMap((object) => {
    const old = oldObjects.get(kindAndName(object))?.find(({ namespace }) => namespace === object.namespace);
    return old === undefined ? [] : [[old.raw, object.raw] as const];
  });
}

export function unreadFieldFindings(
  pair: UnitPair,
  oldVersion: UnitVersion | undefined,
  newVersion: UnitVersion | undefined,
): Diagnostic[] {
  const before = Map.groupBy(fieldsOf(pair.before), ({ key }) => key);
  const after = Map.groupBy(fieldsOf(pair.after), ({ key }) => key);
  const values = (fields: readonly UnreadField[] = []) => fields.map(({ value }) => value);
  const declarations = groupsIn(pair).flatMap((group) => declaredOf(group) ?? []);
  const findings: Diagnostic[] = [];
  for (const [key, [{ path, title, use, value }]] of new Map([...before, ...after])) {
    const isChanged = declarations.length === 2 && !same(values(before.get(key)), values(after.get(key)));
    if (use === 'access' && !isChanged) continue;
    if (use === 'ignoring' && !isChanged) {
      const application: Update = [declarations[0].applier.object, declarations.at(-1)!.applier.object];
      const updates = path === 'ignoreApplicationDifferences' ? [application] : updatesIn(oldVersion, newVersion);
      if (!changesIgnoredField(value, updates)) continue;
    }
    const name = `spec.${path} of ${title}`;
    const finding =
      use === 'unknown'
        ? notEvaluated(name, 'no such field is known', 'see whether its name and indentation are right')
        : notEvaluated(name, 'the plan is made without this field', 'see its effect with flux diff or argocd app diff');
    findings.push(asNote({ ...finding, where: declarations.at(-1)!.applier.where }));
  }
  return findings;
}
