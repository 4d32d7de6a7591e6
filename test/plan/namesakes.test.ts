/** Goal: where a name occurs in several namespaces, a plan says which object it means. */
import { changed, planOf } from './manifests';
import { idsToAccept } from '../../src/report/plan/summary';
import { planText } from '../../src/report/plan/text';
import { verdictOf } from '../../src/report/plan/verdict';
import { guarded, textOf } from '../guards/program';

const [STAGING, PRODUCTION] = ['staging', 'production'].map((stage) => textOf(guarded(stage, { guards: {} })));
const grown = (text: string): string => changed(text, '"1Gi"', '"2Gi"');

test('the heading, the row and the acceptance have the namespace, also if the other object stays', () => {
  const plan = planOf(`${STAGING}\n${PRODUCTION}`, `${STAGING}\n${grown(PRODUCTION)}`);
  expect(verdictOf(plan)).toBe('Do not merge yet: production/db is rejected');
  expect(planText(plan)).toMatch(/^REJECTED +production\/db .*--accept production\/db\/rejected=REASON/s);
});

test('a suggested acceptance accepts one object', () => {
  const sides = [`${STAGING}\n${PRODUCTION}`, `${grown(STAGING)}\n${grown(PRODUCTION)}`] as const;
  const [id, other] = idsToAccept(planOf(...sides));
  expect(idsToAccept(planOf(...sides, { accept: [{ id, reason: 'it is replaced by hand' }] }))).toEqual([other]);
});

test('a name that occurs once stays short', () => {
  expect(idsToAccept(planOf(PRODUCTION, grown(PRODUCTION)))).toEqual(['db/rejected']);
});
