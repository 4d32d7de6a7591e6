/** The images that pods can still pull when they come to a node without a copy. */
import { POD } from './chart-workload';
import { podSpecOf } from './references';
import type { Release } from './release';
import { tagOf } from '../../images/reference';
import { isMissingInLegacy, withdrawalOf } from '../../images/registries';
import type { Path } from '../../manifest/fields';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, text } from '../../manifest/values';

const FIELDS = ['initContainers', 'containers'];

export const containersOf = (raw: JsonObject): JsonObject[] => FIELDS.flatMap((field) => list(podSpecOf(raw), field));

/** The same image where a registry has it. A lost one keeps its name, under which nodes may have a copy. */
function pullable(image: string): string {
  const withdrawal = withdrawalOf(image);
  if (withdrawal === undefined || isMissingInLegacy(image)) return image;
  return image.includes('bitnami/') ? image.replace('bitnami/', 'bitnamilegacy/') : withdrawal.instead;
}

export function withPullableImages(raw: JsonObject): JsonObject {
  const containers = containersOf(raw);
  return JSON.parse(
    JSON.stringify(raw, (_key, value) =>
      containers.includes(value) ? { ...value, image: pullable(text(value, 'image')) } : value,
    ),
  );
}

const LOST = 'it is gone from docker.io/bitnami, and bitnamilegacy lacks the tags of Debian 10 and older';
const PUSH = 'Push the copy of a node to a registry of yours';

function eachImage(set: WrittenObject, visit: (image: string, path: Path, field: string) => void): void {
  for (const field of FIELDS) {
    list(podSpecOf(set.raw), field).forEach((each, index) =>
      visit(text(each, 'image'), [...POD, field, index, 'image'], `${field}[${text(each, 'name')}].image`),
    );
  }
}

/** For sets that get other images, and need the old ones only for a rollback. */
export function noteImagesOfWayBack({ sets, account }: Release): void {
  for (const set of sets) {
    eachImage(set, (image, path, field) => {
      if (isMissingInLegacy(image)) {
        account.note(
          set,
          field,
          'open',
          `a rollback needs it, but ${LOST}. ${PUSH}, and name it in back.yaml and ` +
            'images.yaml. Until then, step 1 fails',
          path,
        );
      } else if (/^(?:latest)?$/.test(tagOf(image)) && !image.includes('@')) {
        account.note(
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
export function noteWithdrawnImages({ sets, account }: Release): void {
  for (const set of sets) {
    eachImage(set, (image, path) => {
      if (withdrawalOf(image) === undefined) return;
      const remedy = isMissingInLegacy(image)
        ? `${LOST}. ${PUSH}`
        : `${withdrawalOf(image)!.why}. After the steps, write ${pullable(image)}`;
      account.mark(
        set,
        path,
        'open',
        `the steps restart no pod, but the image cannot be pulled for the next one: ${remedy}`,
      );
    });
  }
}
