/** The images that pods can still pull when they come to a node without a copy. */
import { POD } from './chart-workload';
import { CONTAINER_LISTS } from './fields';
import type { Release } from './release';
import { tagOf } from '../../images/reference';
import { isMissingInLegacy, withdrawalOf } from '../../images/registries';
import { typed } from '../../manifest/api/typed';
import type { Path } from '../../manifest/fields';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { isWorkload, podSpec, rawPodTemplate } from '../../manifest/workloads';

/** The same image where a registry has it. A lost one keeps its name, under which nodes may have a copy. */
function pullable(image: string): string {
  const withdrawal = withdrawalOf(image);
  if (withdrawal === undefined || isMissingInLegacy(image)) return image;
  return image.includes('bitnami/') ? image.replace('bitnami/', 'bitnamilegacy/') : withdrawal.instead;
}

/** A copy of a workload with images that can be pulled. All other fields stay exactly as they are. */
export function withPullableImages(workload: JsonObject): JsonObject {
  const pod = rawPodTemplate(workload)?.spec;
  const containers = isObject(pod) ? CONTAINER_LISTS.flatMap((field) => pod[field]) : [];
  const replace = (_key: string, value: Json): Json => {
    if (!isObject(value) || !containers.includes(value)) return value;
    return { ...value, image: pullable(typed(value, 'Container').image ?? '') };
  };
  return JSON.parse(JSON.stringify(workload, replace));
}

const LOST = 'it is gone from docker.io/bitnami, and bitnamilegacy lacks the tags of Debian 10 and older';
const PUSH = 'Push the copy of a node to a registry of yours';

function eachImage(set: WrittenObject, visit: (image: string, path: Path, field: string) => void): void {
  for (const field of CONTAINER_LISTS) {
    (podSpec(set.raw)[field] ?? []).forEach((container, index) =>
      visit(container.image ?? '', [...POD, field, index, 'image'], `${field}[${container.name}].image`),
    );
  }
}

/** For sets that get other images, and need the old ones only for a rollback. */
export function noteRollbackImages({ sets, ledger }: Release): void {
  for (const set of sets) {
    eachImage(set, (image, path, field) => {
      if (isMissingInLegacy(image)) {
        ledger.note(
          set,
          field,
          'open',
          `a rollback needs it, but ${LOST}. ${PUSH}, and name it in back.yaml and ` +
            'images.yaml. Until then, step 1 fails',
          path,
        );
      } else if (/^(?:latest)?$/.test(tagOf(image)) && !image.includes('@')) {
        ledger.note(
          set,
          field,
          'open',
          'a rollback would pull whatever latest is by then. Write the imageID from ' +
            'the status of the running pod into back.yaml and images.yaml',
          path,
        );
      }
    });
  }
}

/** For sets that keep their images. */
export function noteWithdrawnImages({ sets, ledger }: Release): void {
  for (const set of sets) {
    eachImage(set, (image, path) => {
      if (withdrawalOf(image) === undefined) return;
      const remedy = isMissingInLegacy(image)
        ? `${LOST}. ${PUSH}`
        : `${withdrawalOf(image)!.why}. After the steps, write ${pullable(image)}`;
      ledger.mark(
        set,
        path,
        'open',
        `the steps restart no pod, but the image cannot be pulled for the next one: ${remedy}`,
      );
    });
  }
}

/** For the workloads that stay with the old owner, whose next upgrade or sync can replace their pods. */
export function noteRemainingImages({ ledger }: Release, remaining: readonly WrittenObject[]): void {
  for (const workload of remaining.filter(isWorkload)) {
    eachImage(workload, (image, path, field) => {
      const withdrawal = withdrawalOf(image);
      if (withdrawal === undefined) return;
      const remedy = isMissingInLegacy(image) ? `${LOST}. ${PUSH}` : `Before the steps, write ${pullable(image)}`;
      ledger.note(
        workload,
        field,
        'open',
        `it stays with the old owner, and cannot be pulled: ${withdrawal.why}. ${remedy}`,
        path,
      );
    });
  }
}
