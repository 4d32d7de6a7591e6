import { settingsWithParameters } from './given-parameters';
import { found, runningContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { inProse } from '../../base/format';
import { engineOf } from '../../images';
import { imageFactsOf } from '../../images/data-folders';
import { allocationsOf } from '../../images/memory';
import { bytesIn } from '../../manifest/quantity';

const id = 'hygiene/memory-limit';

const MIB = 1024 ** 2;

/**
 * The least memory beside a heap and beside buffers: a share of the limit, and the amount that is always enough. Java
 * also needs stacks, code, classes and direct buffers.
 */
const BESIDE_HEAP = { share: 0.2, enough: 2048 * MIB, advised: 2 };
const BESIDE_BUFFERS = { share: 0.1, enough: 1024 * MIB, advised: 1.5 };

export const memoryLimit = workloadRule({
  id,
  title: 'heap and buffers leave room below the memory limit',
  aboutStart: true,
  check: (subject, manifests) =>
    runningContainers(subject).flatMap(({ container, path }) => {
      const written = container.resources?.limits?.memory;
      const limit = bytesIn(written ?? 0);
      if (limit <= 0) return [];
      const engine = engineOf(container);
      const settings = settingsWithParameters(subject, manifests, container);
      const hasDefaults = settings.isWhole && settings.command === '' && imageFactsOf(container) !== undefined;
      const all = allocationsOf(engine, settings, limit, hasDefaults);
      const taken = all.reduce((sum, { bytes }) => sum + bytes, 0);
      const hasHeap = all.some(({ isHeap }) => isHeap);
      const { share, enough, advised } = hasHeap ? BESIDE_HEAP : BESIDE_BUFFERS;
      if (Math.ceil(limit - taken) >= Math.floor(Math.min(limit * share, enough))) return [];
      const names = inProse(all.map((allocation) => allocation.written));
      const lower = `lower ${names} to about ${Math.round(100 / advised)}% of the limit`;
      return [
        found(id, subject, [...path, 'resources', 'limits', 'memory'], {
          severity: 'warning',
          message:
            `the ${hasHeap ? 'heap' : 'buffers'} of container ${container.name} of ${workloadTitle(subject)}` +
            ` (${names}) may take ${Math.round((100 * taken) / limit)}% of its memory limit, ${written}`,
          reason: 'the process needs memory beside that, so the kernel kills it once the memory is in use: OOMKilled',
          // A percentage grows with the limit.
          advice: names.includes('Percentage')
            ? lower
            : `write resources.limits.memory: ${Math.ceil((taken * advised) / MIB)}Mi, or ${lower}`,
        }),
      ];
    }),
});
