/**
 * Databases in Deployments. The rules about servers and their data read StatefulSets, so they get one with the same
 * pods.
 */
import type { ObjectChange } from './context';
import { defaulted } from '../../admission/admit';
import { engineOf } from '../../images';
import type { Container, JsonObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { list, object, text } from '../../manifest/values';
import { collation } from '../consequences/collation';
import { lostWithPod, movedData } from '../consequences/data-place';
import { engineUpgrade } from '../consequences/engine-upgrade';
import { fileOwner } from '../consequences/file-owner';
import { lastingSettings } from '../consequences/lasting-settings';
import { isAnyChanged } from '../neighbours';
import type { Consequence } from '../report';
import { type UpdatedSet, subjectIn } from '../set-change';
import { podSpecOf } from '../storage/workloads';

export function servers({ applied, storage, surroundings }: ObjectChange): Consequence[] {
  const { old, new: written, outcome } = applied;
  if (old === undefined || written === undefined || !isKind(written, 'Deployment')) return [];
  // The refusal of an invalid object is all that can be said.
  if (outcome === 'refused' && !applied.changesImmutable) return [];
  const { name, namespace } = written;
  if (outcome === 'unchanged' && !isAnyChanged(surroundings.results, namespace, ['ConfigMap', 'Secret'])) return [];
  const pod = podSpecOf(old.kind, old.raw);
  if (!list(pod, 'containers').some(isServer)) return [];
  const hasClaim = list(pod, 'volumes').some((volume) => volume.persistentVolumeClaim !== undefined);
  const { version, gates } = surroundings.kubernetes;
  const [before, asked] = [old, written].map(({ raw }) => defaulted(version, 'StatefulSet', asSet(raw), { gates }));
  const change: UpdatedSet = {
    kind: 'updated',
    name,
    namespace,
    written,
    applied,
    surroundings,
    before,
    asked,
    old: subjectIn(surroundings, 'before', old, before),
    new: subjectIn(surroundings, 'after', written, asked),
    differences: [],
    verdicts: [],
  };
  if (!hasClaim) return [lostWithPod(change) ?? []].flat();
  // Another volume in the place of a claim has its own rule (data.ts).
  const isReplaced = (storage.dataOf(applied)?.replaced.length ?? 0) > 0;
  if (isReplaced) return [];
  const place = movedData(change) ?? lostWithPod(change);
  const others = [engineUpgrade, lastingSettings, collation, fileOwner].map((rule) => rule(change));
  return [place, ...others].flatMap((each) => each ?? []);
}

/** A container that only sleeps has the image for its client programs. */
const isIdle = ({ command }: JsonObject): boolean => Array.isArray(command) && command[0] === 'sleep';

const isServer = (container: JsonObject): boolean =>
  !isIdle(container) &&
  engineOf({ name: text(container, 'name'), image: text(container, 'image') } as Container) !== undefined;

function asSet(deployment: JsonObject): JsonObject {
  const { selector, template } = object(deployment, 'spec');
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: deployment.metadata, spec: { selector, template } };
}
