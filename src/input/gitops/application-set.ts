/** The Applications that an ApplicationSet generates (argo-cd, docs/operator-manual/applicationset). */
import { argoTargets } from './argo-application';
import { applierOf, type DeclarationContext, declarationId, unknownTarget, unparsableTarget } from './context';
import {
  type ApplicationParameters,
  flattened,
  type GeneratorContext,
  InvalidYaml,
  mapsIn,
  NotGenerated,
  parametersOf,
} from './generators';
import { mapTexts, renderObject } from './go-templates';
import { typed } from '../../manifest/api/typed';
import type { ApplicationSetSpec } from '../../manifest/api/types';
import { deepMerge, type JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { withFields } from '../units/origin';
import type { Reader } from '../units/reader';
import type { Target } from '../units/unit';

export function generatedTargets(set: WrittenObject, context: DeclarationContext): Target[] {
  const { reader, parent } = context;
  const spec = typed(set.raw.spec, 'ApplicationSetSpec');
  const by = applierOf('Argo CD', set, parent.declared?.applier);
  const fill = spec.goTemplate ? goFiller(reader) : plainFiller;
  const { generators = [] } = spec;
  const declared = { applier: by, id: declarationId(set), parent };
  const reasons: string[] = [];
  const targets = generators.flatMap((generator) => {
    try {
      const all = parametersOf(generator, { reader, fill });
      return applicationsOf(spec, all, fill).flatMap((application, at) => {
        const raw = { apiVersion: set.apiVersion, kind: 'Application', ...application };
        const name = objectName(raw);
        return argoTargets(withFields(set, { kind: raw.kind, name, raw }), context, { by, reads: all[at].reads });
      });
    } catch (error) {
      if (error instanceof InvalidYaml) return [unparsableTarget({ ...declared, reads: error.reads }, error.message)];
      if (!(error instanceof NotGenerated)) throw error;
      reasons.push(error.message);
      return [];
    }
  });
  if (reasons.length === 0) return targets;
  const advice = 'compare the output of argocd appset generate for both versions: plan OLD NEW';
  return [...targets, unknownTarget(declared, reasons[0], advice)];
}

function applicationsOf(
  spec: ApplicationSetSpec,
  all: readonly ApplicationParameters[],
  fill: GeneratorContext['fill'],
): JsonObject[] {
  const template = deepMerge(spec.template ?? {}, all[0]?.template ?? {});
  const data = all.map(({ values }) => values);
  const filled = fill({ ...template, patch: spec.templatePatch ?? '' }, data);
  return filled.map(({ patch, ...application }) =>
    deepMerge(application, mapsIn('templatePatch', String(patch))[0] ?? {}),
  );
}

/** Without `goTemplate`, `{{path}}` is the folder, `{{path[0]}}` its first name, and an unknown name stays. */
const plainFiller: GeneratorContext['fill'] = (template, all) =>
  all.map((values) => {
    const named = new Map(
      Object.entries(flattened(values)).map(([name, value]) => [
        name.replace(/(^|\.)path\.path$/, '$1path').replace(/(^|\.)path\.segments\.(\d+)$/, '$1path[$2]'),
        value,
      ]),
    );
    return mapTexts(template, (each) =>
      each.replace(/\{\{([^{}]*)\}\}/g, (whole, name: string) => named.get(name.trim()) ?? whole),
    );
  });

/** Argo CD has the functions of Sprig, as helm has. */
const goFiller =
  (reader: Reader): GeneratorContext['fill'] =>
  (template, all) => {
    const filled = renderObject(template, all, 'helm', reader);
    if (filled.reason !== undefined) throw new NotGenerated(`its template cannot be rendered: ${filled.reason}`);
    return filled.objects;
  };
