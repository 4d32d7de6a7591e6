import { withAdvice } from './advised';
import { diagnosticsOf } from './sound';
import { STATIC_RULES } from '../../../src/prove/rules';
import { IF_RUNNING } from '../../../src/prove/rules/running-set';
import { blocksOf } from '../../docs/page';
import { completePage } from '../../docs/rule-page';
import { planOf } from '../../plan/manifests';

/** Goal: the advice of each rule works. Applied to the broken manifest of the rule's page, it removes the finding and causes no other. */
const broken = STATIC_RULES.flatMap(({ id }) =>
  blocksOf(completePage(id))
    .filter(({ name }) => name === 'broken')
    .map(({ text, args: [, kubernetes] }) => ({ id, text, kubernetes })),
);

/** Limits are left out, because no manifest avoids them. */
const found = (text: string, kubernetes: string) =>
  diagnosticsOf(text, { kubernetes }).filter(({ severity }) => severity !== 'limit');

/**
 * Rules without advice that changes the manifest: the API server refuses it, or the rule reports a limit. Advice in TypeScript, and that for
 * a repository of Flux, is applied by the rule's own test.
 */
const WITHOUT_ADVICE = [
  'rollout/admitted',
  'identity/stable',
  'hygiene/backup-path',
  'hygiene/by-hand',
  'hygiene/database-traffic',
  'hygiene/extensions',
  'hygiene/helper-nodes',
  'hygiene/helper-versions',
  'hygiene/image-mirror',
  'hygiene/pending-claim',
  'hygiene/plain-connections',
  'hygiene/script-variables',
  'hygiene/substitution',
];

test.each(broken.filter(({ id }) => !WITHOUT_ADVICE.includes(id)))(
  'the advice of $id removes its finding',
  ({ text, kubernetes }) => {
    const findings = found(text, kubernetes);
    expect(findings).not.toEqual([]);
    for (const { advice, message } of findings) {
      const left = found(withAdvice(text, advice!, message), kubernetes).map((each) => each.message);
      expect(left).toEqual(findings.map((each) => each.message).filter((each) => each !== message));
    }
  },
);

/**
 * Goal: `plan` accepts what `prove` advises. Where it fails the change for a set that runs, the advice has to begin with the step that keeps
 * the data.
 */
test.each(broken.filter(({ id }) => !WITHOUT_ADVICE.includes(id)))(
  'plan agrees with the advice of $id',
  ({ text, kubernetes }) => {
    for (const { advice = '', message } of found(text, kubernetes)) {
      const { sets, objects } = planOf(text, withAdvice(text, advice, message), { kubernetes });
      const failing = [...sets, ...objects]
        .flatMap(({ consequences = [] }) => consequences)
        .filter(({ fails }) => fails);
      const first = Object.entries(IF_RUNNING).find(([, words]) => advice.includes(`${words}; `))?.[0] ?? 'none';
      // Deleting the set without its pods gets round a refusal, and nothing else.
      const left = failing.filter(
        ({ headline }) => first === 'none' || (first === 'orphan' && headline !== 'REJECTED'),
      );
      expect(left.map(({ rule, details }) => [advice, rule, details])).toEqual([]);
    }
  },
);
