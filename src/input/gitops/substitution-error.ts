/** Finds the expression at which `postBuild` of a Kustomization fails (fluxcd/pkg, kustomize/kustomize_varsub.go). */
import { envsubst } from './envsubst';
import { postBuildOf } from './flux-kustomization';
import type { Lookup } from './lookup';
import { typed } from '../../manifest/api/typed';
import { allStrings } from '../../manifest/json';
import { identify, metadataOf } from '../../manifest/metadata';
import { allObjects, kindAndName } from '../../manifest/objects';
import type { Declared, Refusal, Unit, UnitResult } from '../units/unit';
import { isExempt } from '../units/variables';
import { objectsIn } from '../units/yaml-objects';

export function findSubstitutionError(
  { declared }: Unit,
  { unsubstituted, read }: UnitResult,
  lookup: Lookup,
): Refusal | undefined {
  if (declared === undefined || unsubstituted === undefined) return undefined;
  // The rule `substitution` has better advice for the scripts of a StatefulSet.
  const hasSet = read !== undefined && read.manifests.statefulSets.length > 0;
  if (hasSet && allObjects(read.manifests).some(({ scriptDamage }) => scriptDamage)) return undefined;

  const documents = unsubstituted.flatMap((text) => text.split(/^---.*/m));
  const withVariables = documents.filter((document) => document.includes('${') && !isExempt(document));
  if (withVariables.length === 0) return undefined;
  const names = variableNames(declared, lookup);
  let error: string | undefined;
  for (const raw of withVariables.flatMap(objectsIn)) {
    const { unset, unparsable } = envsubst(allStrings(raw).join('\n'), {});
    const title = kindAndName(identify(raw));
    if (unparsable !== undefined) return { step: 'substitution', error: `Flux cannot parse ${unparsable} in ${title}` };
    const name = names && unset.find((candidate) => !names.has(candidate));
    if (name !== undefined) error ??= `${title} has the variable ${name}, which is not set`;
  }
  return error === undefined ? undefined : { step: 'substitution', error, needsStrictMode: true };
}

/** Undefined if only the cluster has one of the sources. SOPS leaves the keys of a Secret readable. */
function variableNames(declared: Declared, lookup: Lookup): ReadonlySet<string> | undefined {
  const { substitute = {}, substituteFrom = [] } = postBuildOf(declared);
  const namespace = metadataOf(declared.applier.object).namespace || 'default';
  const names = Object.keys(substitute);
  for (const { kind, name } of substituteFrom) {
    const source = lookup(declared.parent, kind, namespace, name);
    const { data, stringData } = typed(source?.raw, 'ConfigKeys');
    const keys = Object.keys({ ...data, ...stringData });
    if (keys.length === 0) return undefined;
    names.push(...keys);
  }
  return new Set(names);
}
