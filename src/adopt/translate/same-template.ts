/**
 * The controller restarts the pods if their template differs in any byte once it has its defaults. The constructs spell
 * out values that mean the same as none, such as `runAsNonRoot: false`, so only patches keep the pods running.
 */
import { defaulted } from '../../admission/admit';
import type { Path } from '../../manifest/fields';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { object } from '../../manifest/values';
import { call, type Code, type Value } from '../program/code';
import { pointer } from '../program/patches';

/** The patches that give a synthesized set exactly this template. */
export function spellingPatches(set: JsonObject, template: JsonObject, version: string): Code[] {
  const spec = object(set, 'spec');
  const [got, wanted] = [spec.template, template].map(
    (each) => object(defaulted(version, 'StatefulSet', { ...set, spec: { ...spec, template: each } }), 'spec').template,
  );
  return differences(spec.template, got, wanted, ['spec', 'template']);
}

const keyOf = (item: Json): Json | undefined =>
  isObject(item) ? (item.mountPath ?? item.name ?? item.path) : undefined;

/** @param written `got` without its defaults: a patch has to find its path there */
function differences(written: Json | undefined, got: Json | undefined, wanted: Json | undefined, path: Path): Code[] {
  // An empty object counts, such as the `seLinuxOptions: {}` of Bitnami's charts.
  if (JSON.stringify(got) === JSON.stringify(wanted)) return [];
  if (wanted === undefined) return [call('JsonPatch.remove', pointer(path))];
  if (isObject(written) && isObject(got) && isObject(wanted)) {
    return [...new Set([...Object.keys(got), ...Object.keys(wanted)])].flatMap((key) =>
      differences(written[key], got[key], wanted[key], [...path, key]),
    );
  }
  if (Array.isArray(written) && Array.isArray(got) && Array.isArray(wanted) && got.length === wanted.length) {
    const places = got.map((_, index) => index);
    return wanted.flatMap((item, index) => {
      const from = Math.max(
        index,
        places.findIndex((place, at) => at >= index && keyOf(got[place]) === keyOf(item)),
      );
      places.splice(index, 0, ...places.splice(from, 1));
      return [
        ...(from === index ? [] : [call('JsonPatch.move', pointer([...path, from]), pointer([...path, index]))]),
        ...differences(written[places[index]], got[places[index]], item, [...path, index]),
      ];
    });
  }
  return [call(written === undefined ? 'JsonPatch.add' : 'JsonPatch.replace', pointer(path), wanted as Value)];
}
