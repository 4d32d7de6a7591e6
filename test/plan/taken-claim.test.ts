/** Goal: `plan` warns when a StatefulDatabase gets the PVC in which another workload has its data. */
import { Size, Yaml } from 'cdk8s';
import { changed, CLAIM, DEPLOYMENT, planOf, SET } from './manifests';
import { Claim, Credentials, Engine, StatefulDatabaseProps } from '../../src';
import { synthesized } from '../engines/shared/synthesized';

function database(props: Partial<StatefulDatabaseProps> = {}): string {
  const engine = Engine.mysql({ version: '9.7' });
  const common = {
    name: 'db',
    engine,
    replicas: 1,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('passwords'),
  };
  return Yaml.stringify(...synthesized({ ...common, ...props }));
}

const on = (claim: string, props = {}): string => database({ name: 'orders', claim: Claim.existing(claim), ...props });
const all = (...texts: string[]): string => texts.join('\n---\n');
const warningsOf = (old: string, written: string) =>
  planOf(old, written)
    .sets.flatMap(({ consequences }) => consequences)
    .filter(({ rule }) => rule === 'taken-claim');

const POD = `apiVersion: v1
kind: Pod
metadata: { name: old }
spec:
  containers: [{ name: mysql, image: "mysql:9.7", volumeMounts: [{ name: data, mountPath: /var/lib/mysql }] }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data-db-0 } }]`;
const STOPPED = changed(DEPLOYMENT, 'spec:', 'spec:\n  replicas: 0');
const boundClaim = (name: string) => changed(changed(CLAIM, 'notes', name), 'spec: {', 'spec: { volumeName: disk,');

test.each([
  ['notes from Deployment notes', all(CLAIM, DEPLOYMENT), all(CLAIM, on('notes'))],
  ['notes from Deployment notes', STOPPED, all(STOPPED, on('notes'))],
  ['moved from Deployment notes', all(boundClaim('notes'), DEPLOYMENT), all(boundClaim('moved'), on('moved'))],
  ['data-db-0 from StatefulSet db', SET, on('data-db-0')],
  ['data-db-0 from StatefulSet db', SET, database()],
  ['data-db-0 from Pod old', POD, database()],
  [
    'notes from StatefulSet other',
    on('notes', { name: 'other', engine: Engine.valkey({ version: '9.1' }) }),
    on('notes'),
  ],
])('warns of %s (%#)', (words, old, written) => {
  const found = warningsOf(old, written);
  expect(found).toMatchObject([{ headline: 'WARNING', fails: false }]);
  expect(found[0].details[0].lines[0]).toContain(words);
});

test.each([
  ['a new PVC', DEPLOYMENT, all(DEPLOYMENT, database())],
  ['a name that only begins alike', SET, all(SET, on('data-db-0-copy'))],
  ['another namespace', changed(DEPLOYMENT, 'name: notes', 'name: notes, namespace: other'), on('notes')],
  ['a reader', changed(DEPLOYMENT, 'mountPath: /data', 'mountPath: /data, readOnly: true'), on('notes')],
  ['a later edit', all(STOPPED, on('notes')), all(STOPPED, on('notes', { metrics: true }))],
  ['more servers', database(), database({ replicas: 3 })],
])('is silent for %s', (_, old, written) => expect(warningsOf(old, written)).toEqual([]));
