import { imageFactsOf } from './data-folders';
import type { Amd64Only } from './image';
import { releaseOf, tagOf } from './reference';
import { compared, parsed } from './versions';
import type { Container } from '../manifest/api/types';

/** Present if the image of a container is known to be built for amd64 alone. */
export function amd64OnlyOf(container: Container): Amd64Only | undefined {
  const { image = '' } = container;
  const fact = imageFactsOf(container)?.amd64Only;
  if (fact === undefined || fact.except?.test(tagOf(image))) return undefined;
  return fact.before === undefined || compared(releaseOf(image)!, parsed(fact.before)) < 0 ? fact : undefined;
}
