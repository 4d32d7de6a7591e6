/** The strongest line that holds in the place of a line that does not. */
import { decideStated, isRefuted, type StatedRun } from './decide';
import type { Edited } from './changes';
import { type Stated, statedText } from '../../../manifest/stated';
import { isOwnConstruct } from '../../../subject/construct-words';
import { claimOf, DESCRIPTIONS, directAnswer } from '../../stated';
import { judge } from '../judge';

function callOf({ id, pods, outage, seconds = 0, during }: Stated): string {
  const lost = `Outage.${outage?.toUpperCase()}`;
  if (id === 'stated/survives') return `survives(${lost})`;
  if (id === 'stated/ready-after-loss') return `atLeastReadyAfter(${pods}, ${lost})`;
  const [unit, size] = seconds % 3600 === 0 ? ['hours', 3600] : seconds % 60 === 0 ? ['minutes', 60] : ['seconds', 1];
  if (id === 'stated/loses-at-most') return `losesAtMost(Duration.${unit}(${seconds / size}), ${lost})`;
  const operations = during!.map((each) => `Operation.${each.toUpperCase().replace('-', '_')}`);
  return `atLeastReady(${pods}${operations.length < 3 ? `, { during: [${operations.join(', ')}] }` : ''})`;
}

/** Such as `state "at least 2 ready after the loss of a zone"`. Undefined if no weaker line holds. */
export function strongestBelow(stated: Stated, written: Edited, run: StatedRun): string | undefined {
  const lost = (line: Stated): number => {
    const answer = directAnswer({ stated: line, ...written });
    return answer?.verdict === 'holds' ? answer.figures.lost! : Infinity;
  };
  const line = DESCRIPTIONS[stated.id].weaker?.(stated, written.subject, lost).find((each) => {
    const answer = decideStated(each, written, run, false);
    const cells = answer.decisions.flatMap((decision) => ('refutation' in decision ? [] : decision.cell));
    const isWhole = !isRefuted(answer) && answer.leftOut.length === 0;
    return isWhole && judge(claimOf(each), cells, run.caveats).verdict === 'proved';
  });
  if (line === undefined) return undefined;
  return `state "${statedText(line)}"${isOwnConstruct(written.subject) ? ` with Guarantee.${callOf(line)}` : ''}, which holds`;
}
