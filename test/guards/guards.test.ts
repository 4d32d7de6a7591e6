/** Goal: the constructs write the guards, and the checker counts on them only where they are enforced. */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { PercentOrAbsolute } from 'cdk8s-plus-28';
import { ownPolicies, releasedGuards } from './releases';
import { BOTH, budgetPolicy, guarded, sharedPolicies, namespaceObject, textOf } from './program';
import { KubernetesVersion, ClaimRetention, ReadinessModel, StatefulWorkloadProps, UpdateStrategy } from '../../src';
import { CORE } from '../../src/cli/core';
import { affectedBy } from '../../src/plan/report';
import { prove, ProveOptions } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { runCli, temporaryFolder } from '../cli/fake';
import { manifestsOf, orders } from '../connections/clients';
import { snippet } from '../docs/manual';
import { changed, planOf } from '../plan/manifests';
import { profile, read } from '../prove/manifests';
import { warningsOf } from '../constructs/warnings';

const folder = temporaryFolder();
const voters = (props: StatefulWorkloadProps = {}): any[] =>
  guarded('shop', { readinessModel: ReadinessModel.MAJORITY, ...props });
const GUARDED = textOf([...voters(), ...ownPolicies('shop'), ...budgetPolicy()]);
const UNGUARDED = textOf(voters({ guards: undefined }));
const WITHOUT_POLICIES = textOf(voters());
const POSTGRESQL = textOf([...sharedPolicies(), ...manifestsOf((chart) => orders(chart, { guards: BOTH }))]);
const [, ...EXPLAIN] = /cdk8s-stateful (\S+) (\S+)/.exec(snippet('how-to/guard-a-database', 'policies'))!;
const POLICIES = runCli(EXPLAIN, CORE).out;

describe('synthesis', () => {
  test('the guards change no pod of a database', () => {
    const [before, after] = [undefined, BOTH].map((guards) =>
      manifestsOf((chart) => orders(chart, { guards }).addCertificate()).flatMap(({ spec }) => spec?.template ?? []),
    );
    expect(after).toEqual(before);
  });

  test.each([
    [undefined, '-1'],
    ['5', '-1'],
    ['-3', '-4'],
  ])('the marker of a StatefulSet in the sync wave %s is in the wave %s', (wave, expected) => {
    const key = 'argocd.argoproj.io/sync-wave';
    const objects = voters({ metadata: { annotations: wave ? { [key]: wave } : {} } });
    expect(objects.find(({ kind }) => kind === 'ServiceAccount').metadata.annotations[key]).toBe(expected);
  });

  test('all objects are in the namespace', () => {
    const objects = voters();
    expect(objects.filter(({ metadata }) => metadata.namespace !== 'shop')).toEqual([]);
    expect(textOf(voters({ guards: { installedPolicies: true } }))).toBe(UNGUARDED);
  });

  test.each<[string, StatefulWorkloadProps]>([
    ['needs Kubernetes 1.30', { kubernetes: KubernetesVersion.of('1.29') }],
    [
      'another maxUnavailable',
      { updateStrategy: UpdateStrategy.rollingUpdate({ maxUnavailable: PercentOrAbsolute.absolute(2) }) },
    ],
    ['guards is true', { guards: true as any }],
    ['guards is ["order"]', { guards: ['order'] as any }],
    [
      'unknown option deletionprotection: it would have no effect. Write deletionProtection',
      { guards: { deletionprotection: true } as any },
    ],
    ['unknown option orderGuard: it would have no effect. Write order', { guards: { orderGuard: true } as any }],
    ['deletes PVCs', { persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE } }],
  ])('refuses with "%s"', (message, props) => expect(() => voters(props)).toThrow(message));

  test("warns of the string 'false', which turns a guard on", () =>
    expect(warningsOf(() => voters({ guards: { ...BOTH, order: 'false' as any } }))).toContain(
      "guards.order is the string 'false'",
    ));
});

describe('prove', () => {
  function judge(text: string, options: ProveOptions = {}) {
    const guarantees = ['availability/quorum', 'hygiene/guards'];
    const [{ cells, diagnostics, summary }] = prove(read(text), {
      scenarios: ['roll-image'],
      guarantees,
      ...options,
    }).sets;
    return {
      update: cells.find(({ scenario }) => scenario === 'roll-image')!.verdict,
      findings: diagnostics.length,
      isProtected: summary!.deletionProtection,
    };
  }

  test.each<[string, string, ProveOptions?]>([
    ['the policies of one StatefulSet', GUARDED],
    ['renamed and reworded policies', GUARDED.replaceAll('shop.db.', 'team-').replaceAll('until all pods of', 'for')],
    ['the policies of `explain`', `${WITHOUT_POLICIES}\n---\n${POLICIES}`],
    ['the cluster profile', WITHOUT_POLICIES, profile('guardPolicies: 2.0.0')],
  ])('counts on %s', (_, text, options = {}) => {
    expect(judge(text, options)).toEqual({ update: 'PROVED', findings: 0, isProtected: true });
  });

  test.each([
    ['"Deny"]', '"Warn"]'],
    ['params.spec.replicas == 0', 'params.spec.replicas >= 0'],
    ['"kubernetes.io/metadata.name":"shop"', '"kubernetes.io/metadata.name":"other"'],
    ['"resourceNames":["db"]', '"resourceNames":["other"]'],
    ['"paramRef":{"name":"db"', '"paramRef":{"namespace":"other","name":"db"'],
    ['"objectSelector":{"matchLabels":{"app', '"objectSelector":{"matchLabels":{"other'],
    ['"policyName":"shop.db.order-guard-status"', '"policyName":"other"'],
  ])('does not count on an order guard in which %s became %s', (from, to) => {
    expect(judge(changed(GUARDED, from, to))).toEqual({ update: 'REFUTED', findings: 1, isProtected: true });
  });

  test('does not count on missing policies, on Kubernetes 1.29, or on a marker for other PVCs', () => {
    expect(judge(WITHOUT_POLICIES)).toEqual({ update: 'REFUTED', findings: 2 });
    expect(judge(GUARDED, { kubernetes: '1.29' })).toEqual({ update: 'REFUTED', findings: 2 });
    expect(judge(changed(GUARDED, 'data-db-*', 'data-db-0'))).toEqual({ update: 'PROVED', findings: 1 });
  });

  test.each(['1.30', '1.37'])('on %s, the line that a limit names removes that limit', (kubernetes) => {
    const options = {
      kubernetes,
      guarantees: ['availability/quorum'],
      scenarios: ['roll-image', 'canary', 'scale-down'],
    };
    const [without, withGuard] = [UNGUARDED, GUARDED].map((text) =>
      prove(read(text), options).sets[0].summary!.statements.filter(({ status }) => status === 'limit'),
    );
    expect(without).not.toEqual([]);
    for (const { removedBy } of without) expect(removedBy).toContain('guards: { order: true }');
    expect(withGuard).toEqual([]);
  });

  describe('on 1.38', () => {
    const statementsOf = (text: string) =>
      prove(read(text), { kubernetes: '1.38', scenarios: ['roll-image', 'scale-down'] }).sets[0].summary!.statements;

    test('the guard removes the limit of updates, and nothing claims that it removes the limit of scale-downs', () => {
      const [without, withGuard] = [UNGUARDED, GUARDED].map((text) =>
        statementsOf(text).filter(({ status, guarantee }) => status === 'limit' && guarantee === 'availability/quorum'),
      );
      expect(without.filter(({ removedBy }) => !removedBy)).toEqual(withGuard);
      expect(withGuard).toMatchObject([{ text: expect.stringContaining('a scale-down can take the majority') }]);
    });

    test('scale-downs finish, and their order has a limit or an exception', () => {
      const [ofThree, ofFour] = [GUARDED, textOf([...guarded('shop', { replicas: 4 }), ...ownPolicies('shop')])].map(
        statementsOf,
      );
      const about = (statements: typeof ofThree) =>
        statements.filter(({ guarantee }) => guarantee === 'order/terminate');
      expect(ofFour).toContainEqual(expect.objectContaining({ status: 'proved', text: 'scale-downs finish' }));
      expect(about(ofThree)).toMatchObject([
        { status: 'proved', exceptions: expect.arrayContaining(['a scale-down while a pod is down']) },
      ]);
      expect(about(ofFour)).toMatchObject([{ status: 'limit', text: expect.stringContaining('several pods at once') }]);
    });

    test('the policy of 1.6.0 has a limit, and no silent gap', () => {
      const installed = textOf([...releasedGuards('1.6.0', 'shared'), ...voters()]);
      expect(statementsOf(installed)).toContainEqual(
        expect.objectContaining({ status: 'limit', text: expect.stringContaining('is never replaced') }),
      );
    });

    test('a guarantee about scale-downs fails, and its remedy is proved', () => {
      const stating = (line: string) => {
        const text = changed(POSTGRESQL, '"cdk8s-stateful/properties"', `"cdk8s-stateful/guarantees":"${line}",$&`);
        return prove(read(text), { kubernetes: '1.38' });
      };
      const { exitCode, sets } = stating('at least 2 ready during update, scale-down');
      const advice = sets[0].cells.flatMap((cell) =>
        cell.verdict === 'REFUTED' && cell.severity === 'error' ? cell.diagnostic.advice : [],
      );
      expect(exitCode).toBe(1);
      expect(stating(/state "(.*)"/.exec(advice.join())![1]).exitCode).toBe(0);
    });
  });

  test('a guarantee that lacks only the policies is not told to add the guard', () => {
    const metadata = { annotations: { 'cdk8s-stateful/guarantees': 'at least 2 ready during update' } };
    const text = textOf(guarded('shop', { metadata, guards: { order: true, installedPolicies: true } }));
    const stated = prove(read(text), {}).sets[0].cells.find(
      ({ guarantee, verdict }) => guarantee.startsWith('stated/') && verdict === 'REFUTED',
    );
    expect(stated).toMatchObject({ diagnostic: { advice: expect.stringContaining('guardPolicies: 2.0.0') } });
    expect(prove(read(text), profile('guardPolicies: true')).exitCode).toBe(0);
    expect(prove(read(`${text}\n---\n${POLICIES}`), {}).exitCode).toBe(0);
  });

  test('the only limit of a guarded PostgreSQL is the cost of the guard', () => {
    const { exitCode, sets } = prove(read(POSTGRESQL), {});
    const limits = sets[0].summary!.statements.filter(({ status }) => status === 'limit' || status === 'unknown');
    expect({ exitCode, limits }).toMatchObject({
      exitCode: 0,
      limits: [{ text: expect.stringContaining('its own fix') }],
    });
  });

  test.each(['1.34', '1.38'])(
    'on %s, a certificate holds, and is not about the same StatefulSet without its policies',
    (version) => {
      const [file, certificate] = ['db.yaml', 'db.certificate'].map((name) => join(folder(), name));
      writeFileSync(file, GUARDED);
      runCli(
        [
          'prove',
          file,
          '--kubernetes',
          version,
          '--scenario',
          'scale-down',
          '--scenario',
          'bad-roll-then-fix',
          '--certificate',
          certificate,
        ],
        CORE,
      );
      expect(runCli(['verify', certificate, file], CORE)).toMatchObject({
        exitCode: 0,
        out: expect.stringContaining('order/terminate'),
      });
      writeFileSync(file, WITHOUT_POLICIES);
      expect(runCli(['verify', certificate, file], CORE)).toMatchObject({
        exitCode: 1,
        out: expect.stringContaining('orderGuard of'),
      });
    },
  );
});

describe('plan', () => {
  const rulesOf = (old: string, next: string): string[] =>
    affectedBy(planOf(old, next)).flatMap(({ name, consequences }) =>
      consequences.map(({ headline, rule }) => `${headline} ${name}/${rule}`),
    );
  const inNamespace = (text: string): string => `${textOf([namespaceObject('shop')])}\n---\n${text}`;

  test('adding the guards restarts nothing, and leaves nothing unchecked', () => {
    expect(rulesOf(UNGUARDED, GUARDED)).toEqual(['CHANGES db/guards']);
    expect(planOf(UNGUARDED, GUARDED).coverage.unchecked).toBe(0);
  });

  test('warns of a removed or weakened guard, and says that deletion protection stays', () => {
    expect(planText(planOf(GUARDED, UNGUARDED))).toMatch(/^WARNING.*loses +the order guard.*annotate serviceaccount/s);
    expect(rulesOf(GUARDED, GUARDED.replaceAll('"Deny"]', '"Warn"]'))).toEqual([
      'BREAKS db/guards',
      'WARNING db/guards',
    ]);
    expect(rulesOf(POLICIES, '')).toContain('WARNING cdk8s-stateful.order-guard/guards');
  });

  test('says that the deletion of the Namespace is refused, and not that data are lost', () => {
    const rules = rulesOf(inNamespace(GUARDED), '');
    expect(rules).toContain('REJECTED shop/protected');
    expect(rules.join()).not.toContain('DATA LOSS');
  });

  test.each([
    ['without policies', WITHOUT_POLICIES, ''],
    ['if the protection comes with the same merge', UNGUARDED, GUARDED],
    [
      'if the merge releases it',
      GUARDED,
      changed(GUARDED, '"cdk8s-stateful/protected-pvcs"', '"cdk8s-stateful/may-be-deleted":"true",$&'),
    ],
  ])('still reports the loss %s', (_, old, next) => {
    expect(rulesOf(inNamespace(old), next).join()).toContain('DATA LOSS');
  });

  test('a guarded update has no caution about pods that are down', () => {
    const [without, withGuard] = [UNGUARDED, GUARDED].map((text) =>
      planText(planOf(text, changed(text, 'server:1', 'server:1.1'))),
    );
    expect(without).toContain('caution');
    expect(withGuard).toMatch(/^ROLLS(?!.*caution)/s);
  });
});
