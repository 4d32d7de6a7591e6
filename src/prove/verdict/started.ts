/** Whether the tests of this library have started the servers of a StatefulDatabase. */
import { imageFactsOf } from '../../images/data-folders';
import { versionOf } from '../../images/reference';
import { STARTED } from '../../images/started';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { isPatched } from '../../subject/database/patched';
import { podSpec } from '../../manifest/workloads';
import { ownEngineOf } from '../../subject/database';

/** The tested server of the same series, such as `PostgreSQL 17.12`. Undefined if the pods have been patched. */
export function startedServerOf(manifest: WrittenObject, manifests: Manifests): string | undefined {
  const [container] = podSpec(manifest.raw).containers;
  // By the image alone: Patroni has no images of its own.
  if (isPatched(manifest, manifests) !== false || !imageFactsOf({ name: '', image: container.image })) return undefined;
  const engine = ownEngineOf({ manifest });
  const series = versionOf(container.image ?? '')
    ?.slice(0, engine === 'postgresql' ? 1 : 2)
    .join('.');
  return STARTED.filter((server) => `${server.toLowerCase()}.`.startsWith(`${engine} ${series}.`)).at(-1);
}
