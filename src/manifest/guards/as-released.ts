/**
 * Users have stored complete overviews with a checksum of the policies, and with the fields of the markers. A correction
 * by the library must not change them, and a patch must. So what the library wrote is read as 1.6.0 wrote it.
 */
import { DELETIONS_POLICY_1_6, PROTECTION_POLICY_1_6, STATUS_POLICY_1_6, WATCH_POLICY_1_6 } from './earlier-policies';
import { type GuardedSet, markerNameOf, markerWaveOf, orderGuardObjects, WATCH_NAME } from './objects';
import { DELETIONS_POLICY, PROTECTION_POLICY, STATUS_POLICY, WATCH_POLICY } from './policies';
import { isMarker } from './recognize';
import { same } from '../compare';
import { type Json, type JsonObject, objectOrEmpty } from '../json';
import { annotationsOf, metadataOf, withMetadata } from '../metadata';
import type { WrittenObject } from '../objects';
import { WAVE } from '../sync-step';
import { setSpec } from '../workloads';

type Correction = readonly [present: Json | undefined, released: JsonObject];

const POLICIES: readonly Correction[] = [
  [DELETIONS_POLICY, DELETIONS_POLICY_1_6],
  [STATUS_POLICY, STATUS_POLICY_1_6],
  [WATCH_POLICY, WATCH_POLICY_1_6],
  [PROTECTION_POLICY, PROTECTION_POLICY_1_6],
];

function bindingsOf({ name, raw }: WrittenObject): Correction[] {
  const set: GuardedSet = {
    name,
    namespace: metadataOf(raw).namespace,
    matchLabels: setSpec(raw).selector?.matchLabels ?? {},
  };
  const pods = { matchLabels: set.matchLabels };
  const written: JsonObject[] = JSON.parse(JSON.stringify(orderGuardObjects(set)));
  return written
    .map(({ spec }) => objectOrEmpty(spec))
    .filter(({ policyName }) => policyName !== undefined)
    .map((spec): Correction => {
      const [paramRef, matchResources] = [spec.paramRef, spec.matchResources].map(objectOrEmpty);
      if (String(spec.policyName).endsWith(WATCH_NAME))
        return [
          spec,
          { ...spec, validationActions: ['Deny'], paramRef: { ...paramRef, parameterNotFoundAction: 'Deny' } },
        ];
      return paramRef.selector === undefined
        ? [spec, { ...spec, matchResources: { ...matchResources, objectSelector: pods } }]
        : [spec, { ...spec, paramRef: { ...paramRef, selector: pods } }];
    });
}

/** @param sets the StatefulSets beside the object */
export function policyAsReleased(object: WrittenObject, sets: readonly WrittenObject[]): WrittenObject {
  const owners = sets.filter(({ name }) => object.name.split('.').includes(name));
  const found = [...POLICIES, ...owners.flatMap(bindingsOf)].find(([present]) => same(present, object.raw.spec));
  return found === undefined ? object : { ...object, raw: { ...object.raw, spec: found[1] } };
}

export function markerAsReleased(object: WrittenObject, sets: readonly WrittenObject[]): WrittenObject {
  if (!isMarker(object)) return object;
  const { [WAVE]: wave, ...annotations } = annotationsOf(object.raw);
  const set = sets.find(({ name, namespace }) => markerNameOf(name) === object.name && namespace === object.namespace);
  return set !== undefined && wave === markerWaveOf(set.raw)
    ? { ...object, raw: withMetadata(object.raw, { annotations }) }
    : object;
}
