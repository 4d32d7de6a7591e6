/** Finds the Kustomizations of Flux that a change makes wait for an object which no unit has. */
import { declaredOf, type Group, type RepositoryVersion } from './groups';
import type { UnitPair } from './pairs';
import { typed } from '../../manifest/api/typed';
import { identify } from '../../manifest/metadata';
import type { WaitingUnit } from '../../plan/units/unit';
import { declarationId } from '../gitops/context';
import { variableSources } from '../gitops/flux-kustomization';
import type { Declared } from '../units/unit';

/** @param pairs all units, touched or not: a removed Kustomization stops those that depend on it */
export function findWaitingUnits(pairs: readonly UnitPair[]): WaitingUnit[] {
  const oldIds = new Set(pairs.map(({ before }) => kustomizationOf(before)?.id));
  const newIds = new Set(pairs.map(({ after }) => kustomizationOf(after)?.id));
  // A dependency that was always missing is declared elsewhere.
  const elsewhere = new Set(
    pairs.flatMap(({ before }) => dependencies(kustomizationOf(before))).filter((id) => !oldIds.has(id)),
  );
  const oldSources = new Set(
    pairs.flatMap(({ before }) => requiredSources(kustomizationOf(before))).map(declarationId),
  );

  const waiting = new Map<string, WaitingUnit>();
  for (const { after } of pairs) {
    const declared = kustomizationOf(after);
    // Without a parent, the other objects of its cluster are not known.
    if (after === undefined || declared?.applier.parent === undefined) continue;
    const dependency = dependencies(declared).find((id) => !newIds.has(id) && !elsewhere.has(id));
    const newSources = requiredSources(declared).filter((source) => !oldSources.has(declarationId(source)));
    const source = newSources.find((candidate) => isInOtherNamespace(candidate, after.side));
    const missing = dependency ?? (source && declarationId(source));
    if (missing === undefined) continue;
    const { kind, name } = identify(declared.applier.object);
    const field = dependency === undefined ? 'substituteFrom' : 'dependsOn';
    waiting.set(declared.id, {
      kind,
      name,
      namespace: namespaceOf(declared),
      where: declared.applier.where,
      field,
      missing,
    });
  }
  return [...waiting.values()];
}

function kustomizationOf(group: Group | undefined): Declared | undefined {
  const declared = group && declaredOf(group);
  return declared?.applier.tool === 'Flux Kustomization' ? declared : undefined;
}

const namespaceOf = ({ applier }: Declared): string => identify(applier.object).namespace || 'default';

/** Such as `Kustomization flux-system/storage`. */
function dependencies(declared: Declared | undefined): string[] {
  if (declared === undefined) return [];
  const { dependsOn = [] } = typed(declared.applier.object.spec, 'FluxKustomizationSpec');
  return dependsOn.map(({ name = '', namespace }) =>
    declarationId({ kind: 'Kustomization', name, namespace: namespace || namespaceOf(declared) }),
  );
}

interface Reference {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** Flux looks for these in the namespace of the Kustomization, and not in the namespace of its objects. */
function requiredSources(declared: Declared | undefined): Reference[] {
  const required = variableSources(declared).filter(({ optional }) => !optional);
  return required.map(({ kind, name }) => ({ kind, name, namespace: namespaceOf(declared!) }));
}

/** Whether the files have the object, or one that makes it such as an ExternalSecret, only in other namespaces. */
function isInOtherNamespace(
  { kind, name, namespace }: Reference,
  { files, units: { reader } }: RepositoryVersion,
): boolean {
  const naming = files.filter(({ path }) => reader.textAt(path)!.includes(name));
  const objects = naming.flatMap(({ path }) => reader.objectsAt(path)).map(identify);
  const namesakes = objects.filter((object) => object.name === name && object.kind.endsWith(kind));
  return namesakes.length > 0 && namesakes.every((object) => object.namespace && object.namespace !== namespace);
}
