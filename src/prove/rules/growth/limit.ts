/** A limit that is missing, or leaves no room. Synthesis refuses that, but a patch can change each size. */
import { FILLS, id, SIDECAR, templateOf } from './shared';
import { requestedSize } from '../../../manifest/claims';
import type { Diagnostic, Sentence } from '../../../manifest/diagnostic';
import { mostKeyOf } from '../../../manifest/growth';
import { bytesIn, parseQuantity } from '../../../manifest/quantity';
import type { Subject } from '../../../subject';
import { type GrowthLimits, limitsNameIn } from '../../../subject/growth';
import { found, podOf } from '../pods';

/** Kubernetes also takes a sign, or a unit without a number. The sidecar does not. */
const isSize = (text: string): boolean => /^\s*\.?\d/.test(text) && typeof parseQuantity(text) !== 'string';

export function unusableLimit(volume: GrowthLimits, subject: Subject): Diagnostic | undefined {
  const { name, storage = '0', maxStorage } = volume;
  const error = (problem: Sentence, advice: Sentence, reason = FILLS): Diagnostic =>
    found(id, subject, SIDECAR, {
      severity: 'error',
      message: `the PVCs ${name} of StatefulSet ${subject.name} ${problem}`,
      reason,
      advice,
    });
  if (maxStorage === undefined)
    return error(
      'are to grow, and no ConfigMap among the files has their limit',
      'apply all objects that the program writes',
    );
  const key = `${mostKeyOf(name)} of ConfigMap ${limitsNameIn(podOf(subject))}`;
  if (!isSize(maxStorage))
    return error(
      `have the limit ${JSON.stringify(maxStorage)}, which is no size`,
      `write a size such as 200Gi in ${key}`,
      'the sidecar may read no limit from it, or a wrong one, and a full volume stops its server',
    );
  const first = requestedSize(templateOf(volume, subject) ?? {});
  const size = bytesIn(first) > bytesIn(storage) ? first : storage;
  if (bytesIn(maxStorage) > bytesIn(size)) return undefined;
  return error(
    `have ${size}, and their limit is ${maxStorage}`,
    `write more than ${size}, with its unit, in ${key}. Or leave maxStorage out`,
  );
}
