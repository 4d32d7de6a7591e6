/** Kustomizations of Flux (docs/spec/v1/kustomizations.md of fluxcd/kustomize-controller). */
import {
  applierOf,
  branchOf,
  type Context,
  editsOf,
  groupOf,
  idOf,
  isAtHand,
  isOwnRepository,
  pathInSource,
  picked,
  unknown,
} from './context';
import { dataOf, gitSource } from './flux-source';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, pairs, text, textIf } from '../../manifest/values';
import { joined } from '../units/paths';
import type { Declared, Pointer, Target, Variables } from '../units/unit';

export const isFluxKustomization = (written: WrittenObject): boolean =>
  written.kind === 'Kustomization' && groupOf(written) === 'kustomize.toolkit.fluxcd.io';

/** The source that `flux bootstrap` makes for the repository of the cluster. */
const OWN_SOURCE = 'flux-system';

export function fluxTargets(written: WrittenObject, { reader, parent, find }: Context): Target[] {
  const spec = object(written.raw, 'spec');
  const ref = object(spec, 'sourceRef');
  // Without both it is a patch for another Kustomization.
  if (textIf(spec, 'path') === undefined && Object.keys(ref).length === 0) return [];
  const path = text(spec, 'path');
  const [kind, name] = [textIf(ref, 'kind') ?? 'GitRepository', textIf(ref, 'name') ?? OWN_SOURCE];
  const sources = [
    `${kind} ${name}`,
    ...list(object(spec, 'postBuild'), 'substituteFrom').flatMap((each) =>
      each.kind === 'ConfigMap' ? `ConfigMap ${text(each, 'name')}` : [],
    ),
  ];
  const applier = applierOf('Flux Kustomization', written, parent.declared?.applier);
  const declared: Declared = { applier, id: idOf(written), parent, sources };
  const pointerIn = (root: string): Pointer => ({ folder: pathInSource(root, path), ...optionsOf(spec) });
  const local = pointerIn(reader.repository);
  const found = find(kind, textIf(ref, 'namespace') ?? written.namespace, name);
  const source = found && kind === 'GitRepository' ? gitSource(found) : undefined;
  if (source === undefined) {
    // The root of another source is not that of this repository.
    const isHere =
      name === OWN_SOURCE || (local.folder !== joined(reader.repository, '.') && reader.exists(local.folder));
    if (isHere) return [{ ...local, declared }];
    const reason =
      found === undefined
        ? `its ${kind} ${name} is not in the repository`
        : `the content of ${kind} ${name} cannot be fetched`;
    return [
      {
        ...unknown(declared, reason, 'build both versions with flux, and compare the files: plan OLD NEW'),
        depends: found?.raw.spec ?? null,
      },
    ];
  }
  if (name === OWN_SOURCE || isAtHand(source, path, reader)) {
    return [{ ...local, declared: { ...declared, target: branchOf(source) } }];
  }
  const remote: Target = { kind: 'remote', name: declared.id, declared, source, pointerIn };
  // The files at hand become a later tag, with the same options.
  return isOwnRepository(source, path, reader) ? [remote, local] : [remote];
}

/** fluxcd/pkg, kustomize/kustomize_generator.go:WriteFile. */
function optionsOf(spec: JsonObject): Pick<Pointer, 'variables' | 'edits'> {
  const postBuild = object(spec, 'postBuild');
  return {
    ...(Object.keys(postBuild).length > 0 && { variables: Object.fromEntries(pairs(postBuild, 'substitute')) }),
    ...editsOf({
      ...picked(spec, ['namePrefix', 'nameSuffix', 'patches', 'images', 'components']),
      namespace: text(spec, 'targetNamespace'),
      ...olderPatches(spec),
    }),
  };
}

/** Flux takes these two fields as objects, and kustomize as text. */
export const olderPatches = (fields: JsonObject): JsonObject => ({
  patchesStrategicMerge: list(fields, 'patchesStrategicMerge').map((patch) => JSON.stringify(patch)),
  patchesJson6902: list(fields, 'patchesJson6902').map((each) => ({
    ...picked(each, ['target']),
    patch: JSON.stringify(each.patch ?? []),
  })),
});

/** The entries of `substituteFrom` of the Kustomization that applies a unit. */
export const variableSources = (declared: Declared | undefined): readonly JsonObject[] =>
  declared?.applier.tool === 'Flux Kustomization'
    ? list(object(object(declared.applier.object, 'spec'), 'postBuild'), 'substituteFrom')
    : [];

/** Flux substitutes only if it has a variable. A source that is not optional is taken to have one. */
export function substitutes(declared: Declared | undefined, variables: Variables | undefined): variables is Variables {
  if (variables === undefined) return false;
  return Object.keys(variables).length > 0 || variableSources(declared).some(({ optional }) => optional !== true);
}

/** The variables of these ConfigMaps and Secrets, as far as the repository has them. The last one wins. */
export function variablesFrom(declared: Declared, find: Context['find']): Variables {
  const namespace = text(object(declared.applier.object, 'metadata'), 'namespace') || 'default';
  return Object.fromEntries(
    variableSources(declared).flatMap((each) => {
      const found = find(text(each, 'kind'), namespace, text(each, 'name'));
      // fluxcd/pkg, kustomize/kustomize_varsub.go:LoadVariables.
      return Object.entries((found && dataOf(found)) ?? {}).map(([name, value = '']) => [
        name,
        value.replaceAll('\n', ''),
      ]);
    }),
  );
}
