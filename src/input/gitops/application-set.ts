/** The Applications that an ApplicationSet generates (argo-cd, docs/operator-manual/applicationset). */
import { argoTargets } from './argo-application';
import { applierOf, type Context, idOf, merged, unknown } from './context';
import { flattened, type Generating, NotGenerated, type Parameters, parametersOf } from './generators';
import { filledIn, mapTexts } from './go-templates';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { flag, list, object, text } from '../../manifest/values';
import { withFields } from '../units/origin';
import type { Reader } from '../units/reader';
import type { Target } from '../units/unit';

export function generatedTargets(written: WrittenObject, context: Context): Target[] {
  const { reader, parent } = context;
  const spec = object(written.raw, 'spec');
  const by = applierOf('Argo CD', written, parent.declared?.applier);
  const fill = flag(spec, 'goTemplate') ? goFiller(reader) : plainFiller;
  const generators = list(spec, 'generators');
  const reasons: string[] = [];
  const targets = generators.flatMap((generator) => {
    try {
      const all = parametersOf(generator, { reader, fill });
      return applicationsOf(spec, all, { reader, fill }).flatMap((application, at) => {
        const raw = { apiVersion: written.apiVersion, kind: 'Application', ...application };
        const name = text(object(raw, 'metadata'), 'name');
        return argoTargets(withFields(written, { kind: raw.kind, name, raw }), context, { by, reads: all[at].reads });
      });
    } catch (error) {
      if (!(error instanceof NotGenerated)) throw error;
      reasons.push(error.message);
      return [];
    }
  });
  const advice = 'compare the output of argocd appset generate for both versions: plan OLD NEW';
  return [
    ...targets,
    ...reasons.slice(0, 1).map((reason) => unknown({ applier: by, id: idOf(written), parent }, reason, advice)),
  ];
}

function applicationsOf(spec: JsonObject, all: readonly Parameters[], { reader, fill }: Generating): JsonObject[] {
  const template = merged(object(spec, 'template'), all[0]?.template ?? {});
  return fill(
    { ...template, patch: text(spec, 'templatePatch') },
    all.map(({ values }) => values),
  ).map(({ patch, ...application }) => merged(application, reader.parser.objectsIn(String(patch))[0] ?? {}));
}

/** Without `goTemplate`, `{{path}}` is the folder, `{{path[0]}}` its first name, and an unknown name stays. */
const plainFiller: Generating['fill'] = (template, all) =>
  all.map((values) => {
    const named = new Map(
      Object.entries(flattened(values)).map(([name, value]) => [
        name.replace(/(^|\.)path\.path$/, '$1path').replace(/(^|\.)path\.segments\.(\d+)$/, '$1path[$2]'),
        value,
      ]),
    );
    return mapTexts(template, (each) =>
      each.replace(/\{\{([^{}]*)\}\}/g, (whole, name: string) => named.get(name.trim()) ?? whole),
    ) as JsonObject;
  });

/** Argo CD has the functions of Sprig, as helm has. */
const goFiller =
  (reader: Reader): Generating['fill'] =>
  (template, all) => {
    const filled = filledIn(template, all, 'helm', reader);
    if (filled.reason !== undefined) throw new NotGenerated(`its template cannot be rendered: ${filled.reason}`);
    return filled.objects;
  };
