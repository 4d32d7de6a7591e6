import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Yaml } from 'cdk8s';
import { CORE } from '../../../src/cli/core';
import { prove, type ProveOptions } from '../../../src/prove';
import { runCli, temporaryFolder } from '../../cli/fake';
import { MESSAGE_EDITS, REJECTED_EDITS, edited } from '../../guards/edits';
import { BOTH, budgetPolicy, guarded, sharedPolicies, textOf } from '../../guards/program';
import { ownPolicies, releasedGuards } from '../../guards/releases';
import { changed } from '../../plan/manifests';
import { profile, read } from '../manifests';

const folder = temporaryFolder();
const OWN = textOf([...guarded('shop'), ...ownPolicies('shop')]);
const APPLICATION = textOf(guarded('shop', { guards: { ...BOTH, installedPolicies: true } }));
const POLICIES = textOf(sharedPolicies());
const OUTDATED = textOf(releasedGuards('1.6.0', 'shared'));
const shared = (application: string, policies = POLICIES): string => `${application}\n${policies}`;

const findingsOf = (text: string, options: ProveOptions = {}): string[] =>
  prove(read(text), { guarantees: ['hygiene/guards'], ...options }).sets.flatMap(({ diagnostics }) =>
    diagnostics.map(({ severity, message, reason, advice }) => `${severity}: ${message}: ${reason}: ${advice}`),
  );
const finding = (severity: string, words: string) => expect.stringMatching(new RegExp(`^${severity}: .*${words}`));

const objectsIn = (text: string): any[] =>
  text
    .split('---\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** As Kustomize does: it changes the metadata of the namespaced objects, and nothing within a binding or a marker. */
const kustomized = (text: string, metadata: (old: any) => object): string =>
  textOf(
    objectsIn(text).map((object) =>
      object.metadata.namespace
        ? { ...object, metadata: { ...object.metadata, ...metadata(object.metadata) } }
        : object,
    ),
  );
const prefixed = (text: string): string => kustomized(text, ({ name }) => ({ name: `prod-${name}` }));
const withLabel = (label: string): string => shared(changed(APPLICATION, '"cdk8s-stateful/order-guard":"true"', label));

test.each([
  ['its own policies', shared(OWN, textOf(budgetPolicy()))],
  ['shared policies', shared(APPLICATION)],
  ['shared policies in another namespace', kustomized(shared(APPLICATION), () => ({ namespace: 'prod' }))],
  [
    'a renamed StatefulSet with a patched marker',
    changed(prefixed(shared(APPLICATION)), '"data-db-*"', '"data-prod-db-*"'),
  ],
  ['a guard that is switched off', withLabel('"cdk8s-stateful/order-guard":"false"')],
  ['a label of another tool', withLabel('"example.com/order":"true"')],
])('%s: no finding', (_, text) => expect(findingsOf(text, { kubernetes: '1.30' })).toEqual([]));

test.each<[string, string, string, ProveOptions?]>([
  ['Kubernetes 1.29', OWN, 'upgrade the cluster', { kubernetes: '1.29' }],
  [
    'several pods at once',
    changed(OWN, '"serviceName"', '"updateStrategy":{"rollingUpdate":{"maxUnavailable":2}},"serviceName"'),
    'UpdateStrategy.rollingUpdate',
    { kubernetes: '1.37' },
  ],
  ['a binding that only warns', shared(APPLICATION, changed(POLICIES, '"Deny"]', '"Warn"]')), 'lack Deny'],
  [
    'a prefix with own policies',
    prefixed(OWN),
    'its bindings name the StatefulSet db in the namespace shop.*GuardPolicies',
  ],
  [
    'a namespace with own policies',
    kustomized(OWN, () => ({ namespace: 'prod' })),
    'in the namespace shop.*GuardPolicies',
  ],
  ['a prefix with a marker', prefixed(shared(APPLICATION)), 'lists no PVC.*protected-pvcs: data-prod-db-\\*'],
  ['a marker for one PVC', changed(OWN, '"data-db-*"', '"data-db-0"'), 'protected-pvcs: data-db-\\*'],
  [
    'a marker without a list',
    changed(OWN, '"cdk8s-stateful/protected-pvcs":"data-db-*"', '"cdk8s-stateful/protected-pvc":"data-db-*"'),
    'protected-pvcs: data-db-\\*',
  ],
  [
    'a marker in another namespace',
    shared(
      changed(
        APPLICATION,
        '"db-deletion-protection","namespace":"shop"',
        '"db-deletion-protection","namespace":"other"',
      ),
    ),
    'move the marker',
  ],
  [
    'a marker with a misspelt label',
    shared(changed(APPLICATION, 'stateful/deletion-protection', 'stateful/delete-protection')),
    'is no marker',
  ],
  [
    'a marker that is a ConfigMap',
    shared(changed(APPLICATION, '"kind":"ServiceAccount"', '"kind":"ConfigMap"')),
    'is no marker',
  ],
  [
    'a released template',
    changed(
      OWN,
      '"metadata":{"name":"data"}',
      '"metadata":{"name":"data","annotations":{"cdk8s-stateful/may-be-deleted":"true"}}',
    ),
    'volumeClaimTemplate has cdk8s-stateful/may-be-deleted',
  ],
  [
    'whenScaled: Delete',
    changed(OWN, '"serviceName"', '"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"},"serviceName"'),
    'whenScaled: ClaimRetention.RETAIN',
  ],
  ['the value True', withLabel('"cdk8s-stateful/order-guard":"True"'), 'no policy reads the label'],
  ['a misspelt key', withLabel('"cdk8s-stateful/order-gaurd":"true"'), 'no policy reads the label'],
  ['a key with a domain', withLabel('"cdk8s-stateful.io/orderGuard":"true"'), 'no policy reads the label'],
  [
    'an annotation',
    shared(
      textOf(guarded('shop', { guards: {}, metadata: { annotations: { 'cdk8s-stateful/order-guard': 'true' } } })),
    ),
    'no policy reads the annotation',
  ],
  [
    'a label of the pods',
    shared(textOf(guarded('shop', { guards: {}, podMetadata: { labels: { 'cdk8s-stateful/order-guard': 'true' } } }))),
    'no policy reads the pod label',
  ],
  ['the policies of 1.6.0 on 1.38', shared(APPLICATION, OUTDATED), 'release 1.6.0.*1.38', { kubernetes: '1.38' }],
  [
    'a rejected binding beside a cluster profile',
    shared(APPLICATION, changed(POLICIES, '"Deny"]', '"Deny","Warn"]')),
    'rejects',
    profile('guardPolicies: true'),
  ],
])('%s: the run fails', (_, text, words, options = {}) => {
  expect(findingsOf(text, options)).toContainEqual(finding('error', words));
});

test.each(REJECTED_EDITS)('the API server rejects a $kind with $title', (edit) => {
  expect(findingsOf(shared(APPLICATION, textOf(edited(edit))))).toEqual([finding('error', 'the API server rejects')]);
});

test.each(MESSAGE_EDITS)('a policy with $title stays in force', (edit) => {
  expect(findingsOf(shared(APPLICATION, textOf(edited(edit))))).toEqual([]);
});

test.each([
  ['no policies', APPLICATION, 'do not show whether the cluster has.*guardPolicies: 2.0.0'],
  [
    'a message that may not compile',
    shared(APPLICATION, changed(POLICIES, "variables.waits + ' until all", "variables.slot + ' until all")),
    'not known to be enforced',
  ],
  ['the policies of 1.6.0', shared(APPLICATION, OUTDATED), 'release 1.6.0.*explain guards'],
  [
    'a marker of a removed StatefulSet',
    `${OWN}\n${textOf(guarded('shop', { name: 'old' }).filter(({ kind }) => kind === 'ServiceAccount'))}`,
    'lists no PVC',
  ],
])('%s: the report says so', (_, text, words) => {
  expect(new Set(findingsOf(text).map((each) => each.split(':')[0]))).toEqual(new Set(['warning']));
  expect(findingsOf(text)).toContainEqual(finding('warning', words));
});

describe('in a repository', () => {
  function proved(units: Record<string, string>): { exitCode: number; out: string } {
    for (const [name, text] of Object.entries(units)) {
      mkdirSync(join(folder(), name));
      writeFileSync(join(folder(), name, 'all.yaml'), Yaml.stringify(...objectsIn(text)));
    }
    const flags = Object.keys(units).flatMap((name) => ['--unit', join(folder(), name)]);
    const { exitCode, out, error } = runCli(['prove', folder(), ...flags, '--guarantee', 'hygiene/guards'], CORE);
    return { exitCode, out: (out + error).replace(/\s+/g, ' ') };
  }

  test.each([
    ['order-guard', { order: true }],
    ['deletion-protection', { deletionProtection: true }],
  ])('names that collide are reported for %s', (guard, guards) => {
    const policies = ownPolicies().filter(({ metadata }) => metadata.name.includes(guard));
    const own = textOf([...guarded(undefined, { guards: { ...guards, installedPolicies: true } }), ...policies]);
    expect(proved({ first: own, second: own }).out).toContain('names that collide');
  });

  test('names that collide fail the run if one binding switches off the other', () => {
    const own = textOf(
      releasedGuards('1.6.0', 'no-namespace').filter(({ metadata }) => !metadata.name.includes('orders')),
    );
    const other = own.replaceAll('"app.kubernetes.io/name":"db"', '"app.kubernetes.io/name":"postgresql"');
    expect(proved({ first: own, second: other })).toEqual({
      exitCode: 1,
      out: expect.stringContaining('names that collide'),
    });
  });

  test('the policies of another unit are not counted on', () => {
    expect(proved({ platform: POLICIES, shop: APPLICATION }).out).toContain('write guardPolicies: 2.0.0');
  });
});
