/** A diagnosis is about one pod. These sentences name the others that are not ready. */
import type { Sentence } from '../../manifest/diagnostic';
import { namesText } from '../causes/advice';

export interface OtherPod {
  readonly name: string;
  /** As in a cause. */
  readonly which: Sentence;
}

const MAX_CAUSES = 8;

/** @param first the cause in the first line of the diagnosis */
export function describeOthers(pods: readonly OtherPod[], first?: Sentence): Sentence[] {
  const listed = (some: readonly OtherPod[]): string => namesText(some.map(({ name }) => name));
  const groups = [...Map.groupBy(pods, ({ which }) => which).values()];
  const sentences = groups.slice(0, MAX_CAUSES).map((group) => {
    const [{ name, which }, ...alike] = group;
    if (which === first) return `it is the same with ${listed(group)}`;
    const sentence = `it also waits for ${name}, ${which}`;
    return alike.length === 0 ? sentence : `${sentence}; it is the same with ${listed(alike)}`;
  });
  if (groups.length > MAX_CAUSES) sentences.push(`it also waits for ${listed(groups.slice(MAX_CAUSES).flat())}`);
  return sentences;
}
