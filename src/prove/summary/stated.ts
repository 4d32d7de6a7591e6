/** The tick of a stated guarantee: the author's words, with the events that the proof leaves out. */
import { readinessGuess } from './clauses';
import { type Stated, type StatedId, statedText } from '../../manifest/stated';
import type { Subject } from '../../subject';
import type { Statement } from '../report';
import type { Judged } from '../caveats/caveat';
import { assumptionsIn } from '../outages/answer';
import { DESCRIPTIONS } from '../stated';
import { inProse } from '../../base/format';
import type { Fact } from '../evidence';

const NEED_READINESS: readonly StatedId[] = [
  'stated/starts-from-nothing',
  'stated/at-least-ready',
  'stated/ready-after-loss',
  'stated/survives',
];

export function statedStatements(
  stated: Stated,
  subject: Subject,
  { exceptions, limits }: Judged & { readonly verdict: 'proved' },
  evidence: readonly Fact[],
): Statement[] {
  const [assumes, { restsOnServers }] = [assumptionsIn(evidence), DESCRIPTIONS[stated.id]];
  const guess = NEED_READINESS.includes(stated.id) && readinessGuess(subject);
  const detail = [assumes.length > 0 && `assuming that ${inProse(assumes)}`, guess].filter(Boolean).join('; ');
  const common = { topic: 'stated', guarantee: stated.id } as const;
  return [
    {
      ...common,
      status: 'proved',
      text: statedText(stated),
      ...(detail && { detail }),
      ...(restsOnServers && { restsOnServers }),
      ...(exceptions.length > 0 && { exceptions }),
    },
    ...limits.map(({ words, limit }): Statement => ({ ...common, status: 'limit', text: words, ...limit })),
  ];
}

export const uncheckedStatement = (stated: Stated, because: string): Statement => ({
  topic: 'stated',
  status: 'unknown',
  guarantee: stated.id,
  text: `${statedText(stated)} is not checked, because ${because}`,
});
