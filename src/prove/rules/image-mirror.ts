import { writeInDatabase } from './database-advice';
import { foundInPods, placedContainers, podRule } from './pod-rule';
import { registryOf, repositoryOf, tagOf } from '../../images/reference';
import type { Container } from '../../manifest/api/types';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import { bucketOf } from '../../subject/dumps';
import { type PodGroup } from '../../subject/pod-groups';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/image-mirror';

const PUBLIC_REGISTRIES = [
  'docker.io',
  'ghcr.io',
  'quay.io',
  'gcr.io',
  'mirror.gcr.io',
  'registry.k8s.io',
  'public.ecr.aws',
  'mcr.microsoft.com',
  'docker.elastic.co',
  'cgr.dev',
  'container-registry.oracle.com',
];

const isPublic = (image: string): boolean => PUBLIC_REGISTRIES.includes(registryOf(image));

/** A warning, because the nodes may reach both registries. */
export const imageMirror = podRule({
  id,
  title: 'a StatefulDatabase with an image from a private registry pulls no public ones',
  checkPods: (pods, subject) => {
    if (!isDatabase(subject) || isPublic(subject.image)) return [];
    const mirror = registryOf(subject.image);
    const byImage = new Map<string, Diagnostic>();
    for (const { container, path } of placedContainers(pods)) {
      const { image = '' } = container;
      // The image of a migration is the application's.
      if (!isPublic(image) || container.name === 'migrate') continue;
      const copy = `'${mirror}/${repositoryOf(image)}:${tagOf(image) || 'latest'}'`;
      byImage.set(
        image,
        foundInPods(id, pods, [...path, 'image'], {
          severity: 'warning',
          message: `${pods.title} pulls ${image} from ${registryOf(image)}, while the servers come from ${mirror}`,
          reason: 'if the nodes reach only that registry, the pod ends in ImagePullBackOff',
          advice: `copy the image there, and ${adviseImage(pods, container, copy)}`,
        }),
      );
    }
    return [...byImage.values()];
  },
});

function adviseImage({ role }: PodGroup, container: Container, copy: string): Sentence {
  const { name, image = '', ports = [] } = container;
  if (name === 'zone') return writeInDatabase(`zones: Zones.fromNode({ image: ${copy} })`);
  if (repositoryOf(image) === 'curlimages/curl') return writeInDatabase(`accounts: { image: ${copy} }`);
  if (name === 'copy-openssl') return `write opensslImage: ${copy} in the option accounts of the StatefulDatabase`;
  if (role === 'pooler') return `write addPooler({ image: ${copy} })`;
  if (bucketOf(container) !== undefined) return `write rcloneImage: ${copy} in the options of the Bucket`;
  if (ports.some((port) => port.name === 'metrics')) return `write exporterImage: ${copy} in the options of the engine`;
  return `write ${copy} as the image of the container ${name}`;
}
