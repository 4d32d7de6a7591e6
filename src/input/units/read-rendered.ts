import { variableWithoutValue } from './left-out';
import { type FieldLocator, withPlace, withPlaces } from './origin';
import type { Reader } from './reader';
import { markDamagedScripts } from './script-damage';
import type { Rendered, UnitResult, Variables } from './unit';
import { fillIn } from './variables';
import type { Diagnostic, Location } from '../../manifest/diagnostic';
import { substitutes } from '../gitops/flux-kustomization';

/** How the output of kustomize or helm came about. */
export interface Origin {
  /** The file that makes the folder a unit, such as Chart.yaml. */
  readonly file: string;
  readonly files: number;
  readonly variables?: Variables;
  /** Findings about parts that the unit was rendered without. */
  readonly without: readonly Diagnostic[];
  readonly placesIn: (output: string) => FieldLocator;
  /** The place that a line of the output comes from. */
  readonly placeOfLine: (output: string, line: number) => Location;
}

/** Reads the objects that kustomize or helm wrote. */
export function readRendered(
  { name, folder, declared }: Rendered,
  output: string,
  { parser }: Reader,
  origin: Origin,
): UnitResult {
  const { file, files, variables, without, placesIn, placeOfLine } = origin;
  const { text, missing } = fillIn(output, variables);
  if (missing.length > 0) return { leftOut: [variableWithoutValue(missing[0], file)] };
  const { manifests, diagnostics, removed, ...rest } = parser.manifestsIn(file, text);
  const marked = substitutes(declared, variables) ? markDamagedScripts(manifests, [output], variables) : manifests;
  const locatorOf = placesIn(text);
  const located = diagnostics.map((each) => ({ ...each, where: placeOfLine(text, each.where?.line ?? 1) }));
  return {
    read: {
      unit: name,
      needsOthers: declared !== undefined || name !== folder,
      files,
      ...rest,
      manifests: withPlaces(marked, locatorOf),
      removed: removed?.map((each) => ({ ...each, object: withPlace(each.object, locatorOf) })),
      diagnostics: [...without, ...located],
    },
    output: text,
  };
}
