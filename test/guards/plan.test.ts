/** Goal: `plan` tells when a guard comes too late, refuses a change, or stays behind. */
import { BOTH, guarded, sharedPolicies, textOf } from './program';
import { ownPolicies, releasedGuards } from './releases';
import { ClaimRetention, StatefulWorkloadProps } from '../../src';
import { planOfUnits } from '../../src/plan';
import { affectedBy, type Plan } from '../../src/plan/report';
import type { Controller } from '../../src/plan/tools/row';
import { planText } from '../../src/report/plan/text';
import { changed, planOf } from '../plan/manifests';
import { profile } from '../prove/manifests';
import { applierOf, sideOf } from '../tools/versions';

const installed = (props: StatefulWorkloadProps = {}, claim?: string): any[] => guarded('shop', props, claim);
const withImage = (objects: any[]): any[] => JSON.parse(changed(JSON.stringify(objects), 'server:1', 'server:1.1'));
const rulesOf = (plan: Plan): string[] =>
  affectedBy(plan).flatMap(({ name, consequences }) =>
    consequences.map(({ headline, rule }) => `${headline} ${name}/${rule}`),
  );
const planned = (old: any[], next: any[], options = {}): Plan => planOf(textOf(old), textOf(next), options);
const flatText = (plan: Plan): string => planText(plan).replace(/\s+/g, ' ');

function plannedBy(tool: Controller, old: any[], next: any[]): Plan {
  const [before, after] = [old, next].map((objects) => sideOf(objects, applierOf(tool, 'shop', { objects })));
  return planOfUnits([{ name: 'shop', before, after }]);
}

const UNGUARDED = guarded('shop', { guards: {} });
const OWN = [...installed(), ...ownPolicies('shop')];
const SHARED = sharedPolicies();

describe('a guard and an image in one merge', () => {
  test.each<[Controller, string, any[], string]>([
    ['Helm', 'shared', [...SHARED, ...installed()], 'Helm applies the policies after'],
    ['Flux HelmRelease', 'own', OWN, 'Helm applies the policies after'],
    ['Flux Kustomization', 'shared', [...SHARED, ...installed()], 'take up to a second to load'],
    ['Argo CD', 'own', OWN, 'in no earlier sync wave'],
  ])('under %s, the first deletion is before the %s policies', (tool, _, next, words) => {
    expect(flatText(plannedBy(tool, UNGUARDED, withImage(next)))).toMatch(
      new RegExp(`^WARNING.*not yet in force.*${words}.*earlier merge`),
    );
  });

  test.each<[string, Plan]>([
    [
      'Argo CD applies the shared policies in an earlier wave',
      plannedBy('Argo CD', UNGUARDED, withImage([...SHARED, ...installed()])),
    ],
    ['the policies were there', plannedBy('Helm', [...SHARED, ...UNGUARDED], withImage([...SHARED, ...installed()]))],
    ['the cluster profile has them', planned(UNGUARDED, withImage(installed()), profile('guardPolicies: true'))],
    ['no pod stops', plannedBy('Helm', UNGUARDED, OWN)],
  ])('is in time if %s', (_, plan) => expect(rulesOf(plan)).toContain('CHANGES db/guards'));
});

describe('an edit of the marker', () => {
  const RENAMED = installed({}, 'store');
  const ofMarker = (plan: Plan): string[] => rulesOf(plan).filter((row) => row.includes('db-deletion-protection'));
  const edited = (from: string, to: string): any[] => JSON.parse(changed(JSON.stringify(OWN), from, to));

  test('is refused if it drops a PVC or the label', () => {
    const refused = ['REJECTED db-deletion-protection/protected'];
    expect(ofMarker(planned([...SHARED, ...installed()], [...SHARED, ...RENAMED]))).toEqual(refused);
    expect(ofMarker(planned(installed(), RENAMED, profile('guardPolicies: true')))).toEqual(refused);
    const relabelled = planned(OWN, edited('"labels":{"cdk8s-stateful/deletion-protection":"db"}', '"labels":{}'));
    expect(ofMarker(relabelled)).toEqual(refused);
    expect(flatText(relabelled)).not.toContain('loses deletion protection');
  });

  test('gets a warning if the policy of 1.6.0 judges it', () => {
    const plan = planned([...releasedGuards('1.6.0', 'shared'), ...installed()], [...SHARED, ...RENAMED]);
    expect(ofMarker(plan)).toEqual(['WARNING db-deletion-protection/guards']);
  });

  test('passes if it adds a PVC, or releases the entry that it drops', () => {
    const longer = edited('"data-db-*"', '"data-db-* notes"');
    expect(planned(OWN, longer).exitCode).toBe(0);
    expect(planned(longer, OWN).exitCode).toBe(1);
    expect(
      planned(longer, edited('"data-db-*"', '"data-db-*","cdk8s-stateful/may-be-unlisted":"notes"')).exitCode,
    ).toBe(0);
  });
});

describe('protection that stays behind', () => {
  const ORDER_ONLY = { guards: { ...BOTH, deletionProtection: false } };
  const DELETING = guarded('shop', {
    ...ORDER_ONLY,
    persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE },
  });
  const RELEASE = 'kubectl annotate serviceaccount db-deletion-protection cdk8s-stateful/may-be-deleted=true -n shop';

  test('fails a merge with whenScaled: Delete, and prints the release', () => {
    const plan = planned(OWN, DELETING);
    expect(rulesOf(plan)).toContain('BREAKS db/guards');
    expect(flatText(plan)).toContain(RELEASE);
  });

  test('is named in both merges if whenScaled: Delete comes later', () => {
    const between = guarded('shop', ORDER_ONLY);
    expect(flatText(planned(OWN, between))).toContain('release it before you write whenScaled: Delete');
    expect(flatText(planned(between, DELETING))).toContain(RELEASE);
  });

  test('is no finding of the other StatefulSets', () => {
    const other = guarded('shop', { name: 'other', guards: {} });
    expect(rulesOf(plannedBy('Helm', [...OWN, ...other], other)).filter((row) => row.includes('other'))).toEqual([]);
  });
});

test('a change of the first ordinal gets a warning, and fails if the guard keeps a pod', () => {
  const startingAt = (ordinalsStart: number): string =>
    flatText(planned([...SHARED, ...installed()], [...SHARED, ...installed({ replicas: 1, ordinalsStart })]));
  expect(startingAt(2)).toMatch(/^WARNING.*2 pods below db-2 can stop at once/);
  expect(startingAt(1)).toMatch(/^BREAKS.*kubectl delete pod db-2 --ignore-not-found -n shop/);
});

test('a merge fails if it ends a guard that stays in the manifests', () => {
  const misspelt = JSON.parse(
    changed(
      JSON.stringify(OWN),
      '"cdk8s-stateful/order-guard":"true"},"name":"db"',
      '"cdk8s-stateful/order-guard":"True"},"name":"db"',
    ),
  );
  expect(rulesOf(planned(OWN, misspelt))).toContain('BREAKS db/guards');
  const invalid = JSON.parse(changed(JSON.stringify(SHARED), '["Deny"]', '["Deny","Warn"]'));
  expect(rulesOf(planned(SHARED, invalid))).toEqual(['REJECTED cdk8s-stateful.order-guard/rejected']);
});

test('after the move to shared policies, it prints the deletion of those that the tool keeps', () => {
  const moved = [...SHARED, ...installed()];
  expect(flatText(plannedBy('Argo CD', OWN, moved))).toContain(
    'validatingadmissionpolicy shop.db.order-guard-watch shop.db.deletion-protection --ignore',
  );
  expect(flatText(planned(OWN, moved))).toContain(
    'validatingadmissionpolicy shop.db.order-guard shop.db.order-guard-status',
  );
});
