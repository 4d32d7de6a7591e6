/**
 * Every place that replaces a method of a cdk8s or cdk8s-plus object. These depend on how cdk8s renders, which is not
 * its public API, so look here first if a new release of a peer changes a manifest.
 */
import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { IConstruct } from 'constructs';
import * as kplus from '../kplus';

/** Renders a volume, probe or selector in a form that cdk8s-plus lacks. Their constructors are private. */
export function overrideRendering<T>(target: { _toKube(container: kplus.Container): T }, render: () => T): void {
  target._toKube = render;
}

/** Replaces the way in which a key of the Secret becomes an environment variable. */
export function overrideEnvValue(secret: kplus.ISecret, envValue: kplus.ISecret['envValue']): void {
  secret.envValue = envValue;
}

/**
 * Collects the JSON patches that are added from now on, and lets `apply` apply them to the rendered object.
 *
 * @param isFirst the patches before the first such one are left to cdk8s
 */
export function overridePatching<T>(
  object: ApiObject,
  apply: (json: T, patches: readonly JsonPatch[]) => T,
  isFirst: (patch: JsonPatch) => boolean = () => true,
): void {
  const render = object.toJson.bind(object);
  const add = object.addJsonPatch.bind(object);
  const patches: JsonPatch[] = [];
  object.addJsonPatch = (...added) => {
    for (const patch of added) {
      if (patches.length > 0 || isFirst(patch)) patches.push(patch);
      else add(patch);
    }
  };
  object.toJson = () => apply(render(), patches);
}

/** Changes a rendered object in place. */
type Edit = (json: any) => void;

interface Edited {
  readonly render: () => any;
  readonly edits: Edit[];
  readonly lastEdits: Edit[];
  readonly observers: ((json: any) => void)[];
}

const EDITED = new WeakMap<ApiObject, Edited>();

/**
 * Edits an object each time that it is rendered, after its JSON patches. A JSON patch cannot do this: it cannot look
 * at the containers that are added later, and generated classes drop the patched fields that they do not know.
 * The rendered form is also the only one that all releases of cdk8s-plus, ApiObjects and included files share.
 */
export function editRendered(object: ApiObject, edit: Edit): void {
  editsOf(object).edits.push(edit);
}

/** The same for an edit that has to see the result of all others, also of those that are added later. */
export function editRenderedLast(object: ApiObject, edit: Edit): void {
  editsOf(object).lastEdits.push(edit);
}

/** Shows the finished object to `observe`, which recognizes it by identity among those of its chart. */
export function observeRendered(object: ApiObject, observe: (json: any) => void): void {
  editsOf(object).observers.push(observe);
}

/** Changes the list of a chart's rendered objects. An app with a folder for each chart does not use that list. */
export function overrideChartRendering(chart: Chart, change: (objects: object[]) => object[]): void {
  const render = chart.toJson.bind(chart);
  chart.toJson = () => change(render());
}

function editsOf(object: ApiObject): Edited {
  const earlier = EDITED.get(object);
  if (earlier) return earlier;
  const render = object.toJson.bind(object);
  const edited: Edited = { render, edits: [], lastEdits: [], observers: [] };
  EDITED.set(object, edited);
  object.toJson = () => {
    // A copy, because the result may share values with the object's patches.
    const json = JSON.parse(JSON.stringify(render()));
    for (const edit of [...edited.edits, ...edited.lastEdits]) edit(json);
    // Fields that an edit has set to undefined are left out.
    const result = JSON.parse(JSON.stringify(json));
    for (const observe of edited.observers) observe(result);
    return result;
  };
  return edited;
}

/** The object as its author wrote it. Edits may call this for any object, without a cycle. */
export function renderedWithoutEdits(object: ApiObject): any {
  return (EDITED.get(object)?.render ?? object.toJson.bind(object))();
}

/** Calls `notice` whenever somebody looks for a child of the construct, as `ApiObject.of` and `findAll` do. */
export function watchChildren({ node }: IConstruct, notice: () => void): void {
  const inherited = Object.getPrototypeOf(node);
  for (const member of ['children', 'defaultChild', 'tryFindChild']) {
    Object.defineProperty(node, member, {
      configurable: true,
      get: () => {
        notice();
        return Reflect.get(inherited, member, node);
      },
      set: (value) => {
        Reflect.set(inherited, member, value, node);
      },
    });
  }
}
