/** What the parts of the rule have in common. */
import type { JsonObject } from '../../../manifest/json';
import { objectName } from '../../../manifest/metadata';
import { claimTemplates } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { claimOfPod, type GrowingVolume } from '../../../subject/growth';
import { POD } from '../pods';
import { MAX_REPLICAS } from '../../../manifest/limits';

export const id = 'hygiene/growth';
export const SIDECAR = [...POD, 'initContainers'];
export const FILLS = 'the volumes then keep their size, and a full volume stops its server';

export const templateOf = ({ name }: GrowingVolume, { manifest }: Subject): JsonObject | undefined =>
  claimTemplates(manifest.raw).find((template) => objectName(template) === name);

export const claimsOf = (volumes: readonly GrowingVolume[], { name, start, replicas }: Subject): string[] =>
  volumes.flatMap((volume) =>
    Array.from({ length: Math.min(replicas, MAX_REPLICAS) }, (_, at) => claimOfPod(volume, `${name}-${start + at}`)),
  );
