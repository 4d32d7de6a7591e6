/**
 * Facts about servers and their images that no manifest contains. They are data, in `servers/`: `engine.ts` and
 * `image.ts` describe the fields. The other files here answer questions with them.
 */
import { containerText } from './container';
import type { Engine } from './engine';
import { isImageOf, repositoryOf } from './reference';
import { ENGINES } from './servers';
import type { Container } from '../manifest/api/types';
import { perObject } from '../manifest/per-object';

export { type Engine, ENGINES };

/** The entry for a container's image. Cached, because many rules ask for the same container. */
export const engineOf = perObject((container: Container): Engine | undefined => {
  const { image = '' } = container;
  const repository = repositoryOf(image);
  return (
    ENGINES.find(({ recognizedBy }) => recognizedBy?.test(containerText(container))) ??
    ENGINES.find(({ imageNames }) => isImageOf(image, imageNames)) ??
    ENGINES.find(({ images = [] }) => images.some((facts) => facts.repository.test(repository)))
  );
});
