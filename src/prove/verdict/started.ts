/** Whether the tests of this library have started the servers of a StatefulDatabase. */
import { startDigest } from '../../admission/start-digest';
import { imageFactsOf } from '../../images/data-folders';
import { versionOf } from '../../images/reference';
import { STARTED } from '../../images/started';
import { ENGINE_ANNOTATION, START_ANNOTATION } from '../../manifest/annotations';
import { objectOrEmpty } from '../../manifest/json';
import { annotationsOf } from '../../manifest/metadata';
import type { Manifests } from '../../manifest/objects';
import { rawPodTemplate } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { configNamed, valuesOf } from '../../subject/names/configs';

/** The tested server of the same series, such as `PostgreSQL 17.12`. Undefined if the pods have been patched. */
export function startedServerOf({ namespace, manifest }: Subject, manifests: Manifests): string | undefined {
  const annotations = annotationsOf(manifest.raw);
  const [container] = manifest.object.spec.template.spec.containers;
  if (annotations[START_ANNOTATION] === undefined || imageFactsOf(container) === undefined) return undefined;
  const pod = objectOrEmpty(rawPodTemplate(manifest.raw)?.spec);
  const digest = startDigest(pod, (name, key) => {
    const map = configNamed(manifests, namespace, 'ConfigMap', name);
    return map && valuesOf(map).get(key);
  });
  if (annotations[START_ANNOTATION] !== digest) return undefined;
  const engine = annotations[ENGINE_ANNOTATION] ?? '';
  const series = versionOf(container.image ?? '')
    ?.slice(0, engine === 'postgresql' ? 1 : 2)
    .join('.');
  return STARTED.filter((server) => `${server.toLowerCase()}.`.startsWith(`${engine} ${series}.`)).at(-1);
}
