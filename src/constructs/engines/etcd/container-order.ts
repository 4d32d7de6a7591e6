import { ApiObject, JsonPatch } from 'cdk8s';
import * as kplus from '../../kplus';
import { overridePatching } from '../../render/phases';
import { warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

const CONTAINERS = '/spec/template/spec/containers';
const CONTAINER_PATH = new RegExp(`^${CONTAINERS}/(?<index>\\d+)(?<field>/.*)?$`);

/** The fields of a JSON patch operation (RFC 6902) that tell which container it changes. */
interface Operation {
  readonly op: string;
  readonly path: string;
}

interface RenderedSet {
  readonly spec: { readonly template: { readonly spec: { readonly containers: unknown[] } } };
}

/**
 * Puts a container behind the user's containers, also behind the containers that JSON patches add, so that their
 * indexes do not depend on it. Release 1.2.0 had it at index 1. It stays there for patches that fit only that order.
 */
export function keepBehindUserContainers(workload: StatefulWorkload, helper: kplus.Container): void {
  workload._lastContainer = helper;
  overridePatching(ApiObject.of(workload), (json: RenderedSet, patches) => {
    const { containers } = json.spec.template.spec;
    const rendered = containers.pop();
    const patched = applyIfFitting(structuredClone(json), patches);
    if (patched === undefined) {
      containers.splice(1, 0, rendered);
      return JsonPatch.apply(json, ...patches);
    }
    warnIfAmbiguous(workload, helper, patches);
    patched.spec.template.spec.containers.push(rendered);
    return patched;
  });
}

function operationOf(patch: JsonPatch): Operation {
  return patch._toJson();
}

/** Undefined if a patch fails, or names a container that is not there. */
function applyIfFitting(json: RenderedSet, patches: readonly JsonPatch[]): RenderedSet | undefined {
  for (const patch of patches) {
    const { op, path } = operationOf(patch);
    // The user writes the whole list.
    if (`${CONTAINERS}/`.startsWith(`${path}/`)) return undefined;
    const { index, field } = CONTAINER_PATH.exec(path)?.groups ?? {};
    const { length } = json.spec.template.spec.containers;
    const highest = op === 'add' && field === undefined ? length : length - 1;
    if (Number(index) > highest) return undefined;
    try {
      JsonPatch.apply(json, patch);
    } catch {
      return undefined;
    }
  }
  return json;
}

function warnIfAmbiguous(workload: StatefulWorkload, helper: kplus.Container, patches: readonly JsonPatch[]): void {
  for (const { op, path } of patches.map(operationOf)) {
    const { index = '0', field } = CONTAINER_PATH.exec(path)?.groups ?? {};
    if (index === '0' || (op === 'add' && field === undefined)) continue;
    if (op === 'test') return;
    warn(
      workload,
      `a JSON patch changes the container at index ${index}`,
      `that index does not count the container '${helper.name}', although it did in release 1.2.0`,
      `Name the container that you mean in a patch before it: JsonPatch.test('${CONTAINERS}/${index}/name', NAME)`,
    );
  }
}
