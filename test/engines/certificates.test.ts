/** Goal: `plan` says how `tlsSecretName` is added and removed. test/edits/table.suite.ts runs it. */
import { Yaml } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { synthesized } from './shared/synthesized';
import { setPlanOf } from '../plan/manifests';

/** The consequences of adding it, and of removing it. */
function switches(name: string, options?: object) {
  const descriptor = ENGINES.find(each => each.name === name)!;
  const [plain, encrypted] = [undefined, 'certificate'].map(tlsSecretName => Yaml.stringify(...synthesized({
    name: 'db', engine: engineOf(descriptor, options), replicas: 3, ...secretsOf(descriptor), tlsSecretName,
  })));
  return [setPlanOf(plain, encrypted), setPlanOf(encrypted, plain)].map(({ consequences }) => consequences);
}

test('PostgreSQL rolls, and the plan says when clients can encrypt', () => {
  const [added, removed] = switches('postgresql');
  expect([...added, ...removed].filter(({ fails }) => fails)).toEqual([]);
  expect(added.map(({ rule }) => rule)).toContain('certificates');
  expect(removed.map(({ rule }) => rule)).not.toContain('certificates');
});

test.each([
  ['postgresql', { failover: { image: 'example.com/patroni:17' } }],
  // The way for a chart, through allowTLS and preferTLS, is none for this engine.
  ['mongodb', {}],
])('the only way for %s %j is to delete all pods', (name, options) => {
  for (const consequences of switches(name, options)) {
    const ways = consequences.filter(({ fails }) => fails).flatMap(({ details }) => details).filter(({ label }) => label === 'instead');
    expect(ways.map(({ commands }) => commands?.at(-1))).toEqual([expect.stringMatching(/delete pod db-0 db-1 db-2$/)]);
  }
});
