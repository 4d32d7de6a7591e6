/** Lets a ConfigMap have the lines of its scripts unbroken, which `hideFromFlux` has split. */
import { SUBSTITUTE_ANNOTATION } from '../../manifest/annotations';
import { originOf, withWholeLines } from '../../manifest/scripts';

export interface RenderedConfigMap {
  readonly metadata: { annotations?: { [key: string]: string }; readonly [field: string]: unknown };
  readonly data?: { [key: string]: string };
}

/** Our own `${` and `$$` are split, so any other is the user's. */
const FLUX_EXPRESSION = /\$[${]/;

/**
 * Joins the lines, and tells Flux to leave the ConfigMap alone. A ConfigMap with a variable of the user, such as in its
 * namespace, stays as it is, because Flux has to fill that in.
 */
export function joinLines(configMap: RenderedConfigMap): void {
  if (FLUX_EXPRESSION.test(JSON.stringify(configMap))) return;
  const { metadata, data = {} } = configMap;
  for (const [key, text] of Object.entries(data)) {
    if (originOf(text) === undefined) continue;
    data[key] = withWholeLines(text);
    if (data[key] !== text) metadata.annotations = { ...metadata.annotations, [SUBSTITUTE_ANNOTATION]: 'disabled' };
  }
}
