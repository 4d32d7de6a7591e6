/** Compares the answers for one set in two versions of Kubernetes, guarantee by guarantee. */
import type { SetReport } from '../../prove/report';
import { byGuarantee } from '../../report/prove/matrix';

/** The answer for one guarantee. */
interface GuaranteeResult {
  readonly isProved: boolean;
  /** The messages of its findings, or its verdict if it has none. */
  readonly texts: readonly string[];
}

const NO_ANSWER: GuaranteeResult = { isProved: false, texts: [] };

/** Undefined stands for a guarantee that is not decided. */
function answersOf(set: SetReport): ReadonlyMap<string, GuaranteeResult | undefined> {
  return new Map(
    byGuarantee(set).map(({ guarantee, label, cells }) => {
      if (cells.some(({ verdict }) => verdict === 'BOUNDED')) return [guarantee, undefined];
      const messages = cells.flatMap(({ diagnostic }) => (diagnostic === undefined ? [] : [diagnostic.message]));
      return [
        guarantee,
        messages.length === 0
          ? { isProved: label === 'PROVED', texts: [label] }
          : { isProved: false, texts: [...new Set(messages)] },
      ];
    }),
  );
}

const whyNotPromised = ({ internal }: SetReport, guarantee: string): string | undefined =>
  internal?.notPromised[guarantee];

export interface Difference {
  readonly texts: readonly string[];
  /** The guarantees that one of the versions does not decide. */
  readonly undecided: readonly string[];
}

/**
 * The difference between two answers. A version that refuses the set answers nothing, which is not a difference of each
 * guarantee.
 */
function differenceIn(
  guarantee: string,
  before: SetReport,
  after: SetReport,
  was: GuaranteeResult = NO_ANSWER,
  is: GuaranteeResult = NO_ANSWER,
): string[] {
  if (is === NO_ANSWER) {
    const why = whyNotPromised(after, guarantee);
    return why === undefined ? [] : [`${guarantee} is not promised: ${why}`];
  }
  const wasRefused = was === NO_ANSWER && whyNotPromised(before, guarantee) === undefined;
  const appeared = is.isProved && wasRefused ? [] : is.texts.filter((text) => !was.texts.includes(text));
  const gone = was.isProved && appeared.length > 0 ? [] : was.texts.filter((text) => !is.texts.includes(text));
  return [
    ...appeared.map((text) => `new: ${guarantee}: ${text}`),
    ...gone.map((text) => `gone: ${guarantee}: ${text}`),
  ];
}

export function differenceOf(before: SetReport, after: SetReport): Difference {
  const was = answersOf(before);
  const is = answersOf(after);
  const guarantees = [...new Set([...is.keys(), ...was.keys()])];
  const isUndecided = (guarantee: string): boolean =>
    [was, is].some((answers) => answers.has(guarantee) && answers.get(guarantee) === undefined);
  return {
    texts: guarantees
      .filter((guarantee) => !isUndecided(guarantee))
      .flatMap((guarantee) => differenceIn(guarantee, before, after, was.get(guarantee), is.get(guarantee))),
    undecided: guarantees.filter(isUndecided),
  };
}
