import { variableWithoutValue } from './left-out';
import { type FieldLocator, withLocator, withLocators } from './origin';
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
  readonly locatorFor: (output: string) => FieldLocator;
  /** The place that a line of the output comes from. */
  readonly locateLine: (output: string, line: number) => Location;
}

/** Reads the objects that kustomize or helm wrote. */
export function readRendered(
  { name, folder, declared }: Rendered,
  output: string,
  { parser }: Reader,
  origin: Origin,
): UnitResult {
  const { file, files, variables, without, locatorFor, locateLine } = origin;
  const { text, missing } = fillIn(output, variables);
  const unsubstituted = substitutes(declared, variables) ? [output] : undefined;
  if (missing.length > 0) return { leftOut: [variableWithoutValue(missing[0], file)], unsubstituted };
  const { manifests, diagnostics, removed, ...rest } = parser.manifestsIn(file, text);
  const marked = unsubstituted ? markDamagedScripts(manifests, unsubstituted, variables!) : manifests;
  const locatorOf = locatorFor(text);
  const located = diagnostics.map((diagnostic) => ({
    ...diagnostic,
    where: locateLine(text, diagnostic.where?.line ?? 1),
  }));
  return {
    read: {
      unit: name,
      needsOthers: declared !== undefined || name !== folder,
      namespace: declared?.namespace,
      files,
      ...rest,
      manifests: withLocators(marked, locatorOf),
      removed: removed?.map((entry) => ({ ...entry, object: withLocator(entry.object, locatorOf) })),
      diagnostics: [...without, ...located],
    },
    output: text,
    unsubstituted,
  };
}
