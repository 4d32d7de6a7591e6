/** Tells warnings and errors of any program from other text. A false alarm costs a quotation, a miss a wrong answer. */

const WORDS = [
  'warn(?:ings?)?',
  'err(?:ors?|ored)?',
  'fail(?:s|ed|ing|ures?)?',
  'fatal',
  'panic',
  'crit(?:ical)?',
  'severe',
  'emerg(?:ency)?',
  'exception',
  'traceback',
  'segfault',
  'crash\\w*',
  'killed',
  'abort\\w*',
  'corrupt\\w*',
  'broken',
  'unable',
  'cannot',
  "(?:ca|could|did|does|wo)n['\u2019]t",
  '(?:can|could|did|does|will) not',
  'denied',
  'refus\\w+',
  'reject\\w+',
  'forbidden',
  'unauthori[sz]ed',
  'invalid',
  'time(?:d out|out)',
  'exceeded',
  'exhausted',
  'expired',
  'insufficient',
  'missing',
  'lost',
  'no (?:such|space|route|leader|quorum)',
  'out of (?:memory|\\w+ space)',
  'not (?:found|ready|allowed|permitted|available|bound|mounted|supported)',
  'un(?:healthy|reachable|available)',
  'unschedulable',
  'degraded',
  'stuck',
  'pending(?:-\\w+)?',
  'terminating',
  'evicted',
  'read-only file system',
];

/** Not as a part of a name, a path or a setting, such as `error-pages` and `timeout=1s`, and not in `0 Failed`. */
const WORD = new RegExp(`(?<![\\w/#.-]|\\b0 )(?:${WORDS.join('|')})(?![\\w/=-])`, 'i');

/** Reasons and classes in camel case, and the levels of klog and of MongoDB's log. */
const NAME =
  /Failed[A-Z]|[a-z](?:Failed|Error|Exception)\b|\bErr[A-Z]|BackOff|NotReady|OOMKill|^[EWF]\d{4} |"s":"[EWF]"/;

/** A column such as READY. */
const SHARE = /(?:^|\s)(\d+)\/(\d+)(?:\s|$)/;

export function isTrouble(text: string): boolean {
  const [, some, all] = SHARE.exec(text) ?? [];
  return WORD.test(text) || NAME.test(text) || Number(some) < Number(all);
}
