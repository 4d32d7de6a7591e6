import { profile, read, web } from './manifests';
import { type RunOptions, prove } from '../../src/prove';

/**
 * Goal: accepted findings do not fail the run and stay visible. An acceptance without a finding is reported, but only by a run that would have found it.
 */

const accepting = (...lines: readonly string[]): string =>
  web('', { replicas: 1, annotations: `cdk8s-stateful/accept: ${JSON.stringify(lines.join('\n'))}` });
const where = { file: 'cdk8s-stateful.yaml', line: 2, column: 3 };

/** The remarks on acceptances in the manifest, and the diagnostics about an acceptance in the settings. */
function messagesAbout(options: RunOptions): string[] {
  const accept = [{ rule: 'storage/kept', reason: 'said in the settings', where }];
  const {
    sets: [{ remarks = [] }],
    diagnostics,
  } = prove(read(accepting('storage/kept: we have backups', 'storage/keep: misspelt')), { ...options, accept });
  return [...remarks, ...diagnostics.map(({ message }) => message)];
}
const MISSPELT = 'nothing was found to accept for storage/keep: misspelt';

test('reports acceptances that match no finding', () => {
  expect(messagesAbout({ guarantees: ['storage/kept'] })).toEqual([
    'nothing was found to accept for storage/kept: we have backups',
    MISSPELT,
    'there is nothing to accept for storage/kept',
  ]);
});

test.each<[string, RunOptions]>([
  ['for another guarantee', { guarantees: ['boot/completes'] }],
  ['of only one scenario', { guarantees: ['storage/kept'], scenarios: ['bootstrap'] }],
  ['that reaches maxStates', { guarantees: ['storage/kept'], maxStates: 5 }],
  [
    'in which no pod can be scheduled',
    { guarantees: ['storage/kept', 'boot/completes'], ...profile('nodes: [{name: a}]\nstorageClasses: []\n') },
  ],
])('reports only a misspelt acceptance in a run %s', (_, options) => {
  expect(messagesAbout(options)).toEqual([MISSPELT]);
});

test('does not report acceptances for a set that the API server rejects, because its findings are unknown', () => {
  const accept = ['web', 'default/web', 'other'].map((set) => ({ rule: 'storage/kept', reason: 'x', where, set }));
  const { diagnostics } = prove(read(web('podManagementPolicy: Sometimes')), { accept });
  expect(diagnostics.map(({ message }) => message)).toEqual(['there is nothing to accept for storage/kept of other']);
});

test('reports a line that is not "<rule>: <reason>", and applies the others', () => {
  const {
    remarks = [],
    accepted,
    diagnostics,
  } = prove(
    read(
      accepting(
        'hygiene/resources:   the nodes are large ',
        '',
        'hygiene/image-tag:pinned elsewhere',
        'see hygiene/resources: above',
      ),
    ),
    { guarantees: ['hygiene/resources'] },
  ).sets[0];
  expect(remarks).toEqual([
    'the annotation cdk8s-stateful/accept has a line that is not "<rule>: <reason>": see hygiene/resources: above',
  ]);
  expect(accepted).toMatchObject([{ rule: 'hygiene/resources', accepted: 'the nodes are large' }]);
  expect(diagnostics).toEqual([]);
});

test('a reason in the manifest takes precedence over one in the settings', () => {
  const reasonIn = (text: string, set?: string) => {
    const accept = [{ rule: 'hygiene/resources', reason: 'said in the settings', where, set }];
    const { accepted = [] } = prove(read(text), { guarantees: ['hygiene/resources'], accept }).sets[0];
    return accepted.map((finding) => [finding.accepted, finding.acceptedAt]);
  };
  expect(reasonIn(web())).toEqual([['said in the settings', where]]);
  expect(reasonIn(accepting('hygiene/resources: said in the manifest'))).toEqual([['said in the manifest', undefined]]);
  expect(reasonIn(web(), 'other')).toEqual([]);
  expect(reasonIn(web(), 'default/web')).toHaveLength(1);
});
