/** The workload that goes on in the place of a removed one: another kind, another name, or another namespace. */
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { allContainers, podSpec } from '../../manifest/workloads';
import { withoutHelpers } from '../../subject/helper-containers';
import { type Applied, latestOf } from '../apply/applied';
import { linear } from '../../manifest/linear';

/** The names of the images without registry, folder and tag. */
function imagesOf({ raw }: WrittenObject): string {
  const names = allContainers(withoutHelpers(podSpec(raw))).map(({ image = '' }) =>
    image.replace(/@.*|:[^/:]*$/, '').replace(linear(/.*\//), ''),
  );
  return names.sort().join();
}

const createdIn = perObject((workloads: readonly Applied[]) => {
  const created = workloads.filter(({ outcome }) => outcome === 'created');
  return {
    byName: Map.groupBy(created, (applied) => applied.after!.name),
    byImages: Map.groupBy(created, (applied) => imagesOf(latestOf(applied))),
  };
});

/** @param workloads all of the unit */
export function successorOf(workload: Applied, workloads: readonly Applied[]): Applied | undefined {
  const { before, outcome } = workload;
  if (outcome !== 'left' || before === undefined) return workload;
  const { byName, byImages } = createdIn(workloads);
  const sameName = byName.get(before.name) ?? [];
  const here = sameName.find((applied) => applied.after!.namespace === before.namespace);
  if (here !== undefined) return here;
  const alike = byImages.get(imagesOf(before)) ?? [];
  const namesakes = sameName.filter((candidate) => alike.includes(candidate));
  const candidates = namesakes.length > 0 ? namesakes : alike;
  return candidates.length === 1 ? candidates[0] : undefined;
}
