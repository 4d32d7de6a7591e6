/** The containers of a set before and after a change. */
import type { Surroundings } from './set-change';
import { engineOf } from '../images';
import type { Settings } from '../images/settings';
import type { Container, Manifests } from '../manifest/objects';
import type { Subject } from '../subject';
import { settingsOf } from '../subject/settings';

export interface ContainerPair {
  readonly before: Container;
  readonly after: Container;
  /** The settings on both sides. */
  readonly from: () => Settings;
  readonly to: () => Settings;
}

interface Sides {
  readonly old: Subject;
  readonly new: Subject;
  readonly surroundings: Pick<Surroundings, 'before' | 'after'>;
}

/** Each container that stays. If it is renamed, it is recognized by its server. */
export function pairedContainers({ old, new: wanted, surroundings }: Sides): ContainerPair[] {
  const [olds, news] = [old, wanted].map(({ manifest }) => manifest.object.spec.template.spec.containers);
  return news.flatMap((after) => {
    const engine = engineOf(after);
    const before =
      olds.find(({ name }) => name === after.name) ??
      olds.find((each) => engine !== undefined && engineOf(each) === engine);
    if (before === undefined) return [];
    const read =
      (container: Container, { manifest: set }: Subject, manifests: Manifests) =>
      () =>
        settingsOf(container, { set, manifests });
    return [
      {
        before,
        after,
        from: read(before, old, surroundings.before),
        to: read(after, wanted, surroundings.after),
      },
    ];
  });
}
