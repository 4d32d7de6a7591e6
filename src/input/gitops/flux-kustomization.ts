/** Kustomizations of Flux (docs/spec/v1/kustomizations.md of fluxcd/kustomize-controller). */
import {
  applierOf,
  type DeclarationContext,
  declarationId,
  describeBranch,
  editsOf,
  isLocalSource,
  isOwnRepository,
  pathInSource,
  pickFields,
  unknownTarget,
  withPresentComponents,
} from './context';
import { unknownValue } from './envsubst';
import { decodedData, gitSource } from './flux-source';
import { typed } from '../../manifest/api/typed';
import type {
  FluxKustomizationSpec,
  FluxPostBuild,
  FluxValuesReference,
  HelmKustomize,
} from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { metadataOf, sortedEntries } from '../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../manifest/objects';
import { apiGroup } from '../../manifest/registered';
import { keysMadeBy } from '../../prove/rules/made-secrets';
import { keysOf } from '../../subject/names/configs';
import { joined } from '../units/paths';
import type { Declared, Pointer, Target, Variables } from '../units/unit';

export const isFluxKustomization = (object: WrittenObject): boolean =>
  object.kind === 'Kustomization' && apiGroup(object) === 'kustomize.toolkit.fluxcd.io';

/** The source that `flux bootstrap` makes for the repository of the cluster. */
const OWN_SOURCE = 'flux-system';

export function fluxTargets(kustomization: WrittenObject, { reader, parent, find }: DeclarationContext): Target[] {
  const spec = typed(kustomization.raw.spec, 'FluxKustomizationSpec');
  const { path = '', sourceRef = {}, postBuild } = spec;
  // Without both, it is a patch for another Kustomization.
  if (spec.path === undefined && Object.keys(sourceRef).length === 0) return [];
  const { kind = 'GitRepository', name = OWN_SOURCE, namespace = kustomization.namespace } = sourceRef;
  const sourceObject = find(kind, namespace, name);
  const declared: Declared = {
    applier: applierOf('Flux Kustomization', kustomization, parent.declared?.applier),
    id: declarationId(kustomization),
    parent,
    sources: [`${kind} ${name}`, ...configMapTitles(postBuild?.substituteFrom)],
    sourceObjects: sourceObject && [sourceObject.raw],
  };
  const pointerIn = (root: string): Pointer => {
    const folder = pathInSource(root, path);
    return { folder, ...buildOptions(withPresentComponents(spec, folder, reader)) };
  };
  const local = pointerIn(reader.repository);
  const source = sourceObject && kind === 'GitRepository' ? gitSource(sourceObject) : undefined;

  if (source !== undefined) {
    if (name === OWN_SOURCE || isLocalSource(source, path, reader, parent)) {
      return [{ ...local, declared: { ...declared, target: describeBranch(source) } }];
    }
    const remote: Target = { kind: 'remote', name: declared.id, declared, source, pointerIn };
    // If it pins a tag of this repository, also plan the working tree, from which the next tag is made.
    return isOwnRepository(source, path, reader, parent) ? [remote, local] : [remote];
  }

  // An unknown source is taken for this repository if its folder is here. Every source has a root, so that is no sign.
  const hasFolder = local.folder !== joined(reader.repository, '.') && reader.exists(local.folder);
  if (name === OWN_SOURCE || hasFolder) return [{ ...local, declared }];
  const reason =
    sourceObject === undefined
      ? `its ${kind} ${name} is not in the repository`
      : `the content of ${kind} ${name} cannot be fetched`;
  const advice = 'build both versions with flux, and compare the files: plan OLD NEW';
  return [{ ...unknownTarget(declared, reason, advice), depends: sourceObject?.raw.spec ?? null }];
}

/** Such as `ConfigMap values`. */
export const configMapTitles = (references: readonly FluxValuesReference[] = []): string[] =>
  references.filter(({ kind }) => kind === 'ConfigMap').map(kindAndName);

/** fluxcd/pkg, kustomize/kustomize_generator.go:WriteFile. */
function buildOptions(spec: FluxKustomizationSpec): Pick<Pointer, 'variables' | 'edits'> {
  const { postBuild = {}, targetNamespace = '' } = spec;
  const edits = editsOf({
    ...pickFields(spec, ['namePrefix', 'nameSuffix', 'patches', 'images', 'components']),
    namespace: targetNamespace,
    ...olderPatches(spec),
  });
  if (Object.keys(postBuild).length === 0) return edits;
  const variables = sortedEntries(postBuild.substitute).map(([name, value]) => [name, value.replaceAll('\n', '')]);
  return { variables: Object.fromEntries(variables), ...edits };
}

/** Flux takes these two fields as objects, and kustomize as text. */
export function olderPatches(spec: FluxKustomizationSpec | HelmKustomize): JsonObject {
  const { patchesStrategicMerge = [], patchesJson6902 = [] } = spec;
  return {
    patchesStrategicMerge: patchesStrategicMerge.map((patch) => JSON.stringify(patch)),
    patchesJson6902: patchesJson6902.map(({ target, patch }) => ({ target, patch: JSON.stringify(patch ?? []) })),
  };
}

/** Empty unless a Kustomization applies the unit. */
export function postBuildOf(declared: Declared | undefined): FluxPostBuild {
  if (declared?.applier.tool !== 'Flux Kustomization') return {};
  return typed(declared.applier.object.spec, 'FluxKustomizationSpec').postBuild ?? {};
}

export const variableSources = (declared: Declared | undefined): readonly FluxValuesReference[] =>
  postBuildOf(declared).substituteFrom ?? [];

/** Flux substitutes only if it has a variable. A source that is not optional is taken to have one. */
export function substitutes(declared: Declared | undefined, variables: Variables | undefined): boolean {
  if (variables === undefined) return false;
  if (postBuildOf(declared).substituteStrategy === 'Always') return true;
  return Object.keys(variables).length > 0 || variableSources(declared).some(({ optional }) => optional !== true);
}

/** The variables of these ConfigMaps and Secrets, as far as the repository has them. The last one wins. */
export function variablesFrom(declared: Declared, find: DeclarationContext['find']): Variables {
  const namespace = metadataOf(declared.applier.object).namespace || 'default';
  const variables = new Map<string, string>();
  for (const { kind, name } of variableSources(declared)) {
    const config = find(kind, namespace, name);
    const data = config && decodedData(config);
    if (data === undefined && kind === 'Secret') {
      // SOPS and the operators that make Secrets leave the keys readable.
      const maker = config ?? find('ExternalSecret', namespace, name) ?? find('SealedSecret', namespace, name);
      const keys = maker && (keysMadeBy(maker) ?? keysOf(maker));
      for (const key of keys ?? []) variables.set(key, unknownValue(key));
    }
    // fluxcd/pkg, kustomize/kustomize_varsub.go:LoadVariables.
    for (const [key, value] of data ?? []) variables.set(key, value.replaceAll('\n', ''));
  }
  return Object.fromEntries(variables);
}
