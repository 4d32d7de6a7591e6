/** A container that the kernel kills for its use of memory. */
import { templateChange } from './advice';
import type { ExistingPod, Explained } from './cause';
import type { Container, NumberOrString } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { templateBefore } from '../live/history';
import type { LiveContainer } from '../live/pod';
import { findContainer, containerText, runsAlike } from '../live/pod';
import { nodeStatus } from '../live/status';
import { nodesReaching } from '../live/storage';

const memoryLimit = (container: Container | undefined): NumberOrString | undefined =>
  container?.resources?.limits?.memory;

export function outOfMemory(context: ExistingPod, container: LiveContainer): Explained {
  const { name, spec } = container;
  const limit = memoryLimit(spec);
  const { nanos, format } = quantityOf(limit);
  const whose = `whose ${containerText(container)} runs out of memory`;
  if (limit === undefined && !context.workload.isSketch) {
    return {
      id: 'memory',
      which: `${whose}, which its node lacks`,
      why: 'it has no limit, so the kernel killed it when the node had no memory left',
      remedy: templateChange(context.workload, { words: `a memory request for ${name} that covers what it uses` }),
      persistsIn: (template) =>
        same(findContainer(template, name)?.resources, spec.resources) && runsAlike(container, template),
    };
  }
  const before = memoryLimit(findContainer(templateBefore(context), name));
  const doubled = quantityText({ nanos: 2n * nanos, format });
  const sizes = nodesReaching(context)
    .map((node) => nodeStatus(node).allocatable?.memory)
    .filter((size) => size);
  const fits = sizes.length === 0 || sizes.some((size) => quantityOf(size).nanos >= 2n * nanos);
  return {
    id: 'memory',
    which: limit === undefined ? whose : `${whose} at its limit of ${quantityText({ nanos, format })}`,
    remedy: templateChange(context.workload, {
      words:
        `a higher memory limit${name === '' ? '' : ` for ${name}`}` +
        `${fits ? '' : ', and a node that is large enough'}`,
      ...(fits && { command: (target) => ['set', 'resources', target, '-c', name, `--limits=memory=${doubled}`] }),
      cost: 'twice the limit is a guess',
      container: name,
    }),
    persistsIn: (template) => {
      const other = memoryLimit(findContainer(template, name) ?? spec);
      return other !== undefined && quantityOf(other).nanos <= nanos && runsAlike(container, template);
    },
    // Going back helps if the update lowered the limit.
    ...(quantityOf(before).nanos > nanos && { prefersUndo: true }),
  };
}
