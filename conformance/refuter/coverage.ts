/** Counts the played ticks of each kind. A kind without any shows a gap in the traits, the play or the witness. */
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { DESCRIPTIONS } from '../../src/prove/stated';
import type { Statement } from '../../src/prove/report';

/** The control plane has no DNS server, `storage/released` has no tick, and test/drill loses the writes of real servers. */
const NOT_PLAYED = ['network/peers', 'storage/released', 'stated/loses-at-most'];
/** The other tick that is read from the manifests, `network/governing-service`, needs DNS too. */
const READ = ['identity/stable'];

/** Guarantees with a tick for each operation. The witness finds a tick by this word, so other words count as a gap. */
const WORDS: { readonly [guarantee: string]: readonly string[] } = {
  'rollout/converges': ['update', 'scale-down', 'scale-up'],
  'availability/quorum': ['update', 'scale-down', 'drain'],
  'availability/standby': ['update', 'scale-down', 'drain'],
  'stated/at-least-ready': ['update', 'scale-down', 'drain'],
  'stated/ready-after-loss': ['a node', 'a zone'],
  'stated/survives': ['a node', 'a zone'],
};

/** By the guarantee, and its operation if it has several. */
export function countsOf(played: readonly Statement[]): Map<string, number> {
  const ids = [...READ, ...GUARANTEES.map(({ id }) => id), ...Object.keys(DESCRIPTIONS)];
  const countOf = (id: string, word = ''): number =>
    played.filter(({ guarantee, text }) => guarantee === id && text.includes(word)).length;
  return new Map(
    ids
      .filter((id) => !NOT_PLAYED.includes(id))
      .flatMap((id) => WORDS[id]?.map((word) => [`${id}, ${word}`, countOf(id, word)] as const) ?? [[id, countOf(id)]]),
  );
}
