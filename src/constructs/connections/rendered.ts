/**
 * Reads and edits objects as they are written to the manifest. That is the only form which all releases of cdk8s-plus,
 * generated classes, plain ApiObjects and included files have in common.
 */
import { ApiObject } from 'cdk8s';

/** Changes a rendered object in place. */
type Edit = (json: any) => void;

const EDITED = new WeakMap<ApiObject, { readonly render: () => any; readonly edits: Edit[] }>();

/**
 * Edits an object each time that it is rendered, after its JSON patches. A JSON patch cannot do this: it cannot look
 * at the containers that are added later, and generated classes drop the patched fields that they do not know.
 */
export function editRendered(object: ApiObject, edit: Edit): void {
  const earlier = EDITED.get(object);
  if (earlier) {
    earlier.edits.push(edit);
    return;
  }
  const render = object.toJson.bind(object);
  const edits = [edit];
  EDITED.set(object, { render, edits });
  object.toJson = () => {
    // A copy, because the result may share values with the object's patches.
    const json = JSON.parse(JSON.stringify(render()));
    for (const each of edits) each(json);
    // Fields that an edit has set to undefined are left out.
    return JSON.parse(JSON.stringify(json));
  };
}

/** The object as its author wrote it. Edits may call this for any object, without a cycle. */
export function renderedWithoutEdits(object: ApiObject): any {
  return (EDITED.get(object)?.render ?? object.toJson.bind(object))();
}
