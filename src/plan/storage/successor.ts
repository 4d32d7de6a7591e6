/** The workload that goes on in the place of a removed one: another kind, another name, or another namespace. */
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { text } from '../../manifest/values';
import type { Applied } from '../apply';
import { containersOf, podSpecOf } from './workloads';

/** The names of the images without registry, folder and tag. */
const imagesOf = (kind: string, workload: JsonObject): string =>
  containersOf(podSpecOf(kind, workload))
    .map((container) =>
      text(container, 'image')
        .replace(/@.*|:[^/:]*$/, '')
        .replace(/.*\//, ''),
    )
    .sort()
    .join();

const createdIn = perObject((workloads: readonly Applied[]) => {
  const created = workloads.filter(({ outcome }) => outcome === 'created');
  return {
    byName: groupedBy(created, (each) => each.new!.name),
    byImages: groupedBy(created, (each) => imagesOf(each.new!.kind, each.new!.raw)),
  };
});

/** @param workloads all of the unit */
export function successorOf(workload: Applied, workloads: readonly Applied[]): Applied | undefined {
  const { old, outcome } = workload;
  if (outcome !== 'left' || old === undefined) return workload;
  const { byName, byImages } = createdIn(workloads);
  const sameName = byName.get(old.name) ?? [];
  const here = sameName.find((each) => each.new!.namespace === old.namespace);
  if (here !== undefined) return here;
  const alike = byImages.get(imagesOf(old.kind, old.raw)) ?? [];
  const candidates = [sameName.filter((each) => alike.includes(each)), alike].find((each) => each.length > 0) ?? [];
  return candidates.length === 1 ? candidates[0] : undefined;
}
