import type { JsonObject } from '../../manifest/json';
import { fetchedElsewhere } from '../units/left-out';
import { objectsIn } from '../units/yaml-objects';
import { typed } from '../../manifest/api/typed';
import type { Diagnostic } from '../../manifest/diagnostic';
import { identify } from '../../manifest/metadata';
import { kindAndName } from '../../manifest/objects';
import { apiGroup } from '../../manifest/registered';
import { declaredSources } from '../gitops/argo-application';
import { isHelmfile } from '../helmfile/find';

/** Tested before a file is parsed: most have no such object. */
const MAY_FETCH = /helm\.toolkit\.fluxcd\.io\/|argoproj\.io\//;

/**
 * One finding for all objects for which Flux or Argo CD fetches a chart, and for helmfiles. Undefined if there are
 * none.
 */
export function fetchedCharts(
  files: readonly { readonly path: string; readonly text: string }[],
): Diagnostic | undefined {
  const found = files.flatMap(({ path, text: content }) => {
    if (isHelmfile(path, content)) return [{ path, name: path }];
    const objects = MAY_FETCH.test(content) ? objectsIn(content).filter(fetches) : [];
    return objects.map((object) => ({ path, name: kindAndName(identify(object)) }));
  });
  return found.length === 0 ? undefined : fetchedElsewhere(found[0], found.length - 1);
}

/** An Application can also apply a folder of this repository, which is read like any other. */
function fetches(raw: JsonObject): boolean {
  const group = apiGroup(typed(raw, 'KubernetesObject'));
  if (group === 'helm.toolkit.fluxcd.io') return raw.kind === 'HelmRelease';
  return group === 'argoproj.io' && declaredSources(raw).some(({ chart }) => chart);
}
