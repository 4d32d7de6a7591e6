/** Goal: the program of the page about workloads runs as it is typed, from its first line to a restore. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Namespaces, PYTHON } from './nodes';
import { withTestStore } from '../continuous/store';
import { snippet } from '../docs/manual';
import { runProgram } from '../docs/program';
import { Cluster } from '../nodes/cluster';

const RAFT = { ...PYTHON, build: 'ln -s /opt/tests/raft.py /usr/bin/raft', entrypoint: ['raft'] };
const CLIENT = { ...PYTHON, command: ['sleep', 'infinity'] };

function objectsFor({ namespace }: Cluster, line = ''): any[] {
  const objects: any[] = [];
  const program = snippet('how-to/write-a-workload', 'raft.ts', {
    "namespace: 'ledger'": `namespace: '${namespace}'`,
    'replicas: 3,': `replicas: 3, ${line}`,
    'app.synth();': 'objects.push(...chart.toJson());',
  });
  runProgram(withTestStore(program), { objects });
  return objects;
}

let namespaces: Namespaces;
beforeAll(() => {
  namespaces = new Namespaces((name) => (name.includes('raft') ? RAFT : CLIENT));
});
afterAll(() => namespaces.end());

test('a client writes, a backup is taken behind the NetworkPolicy, and a new namespace has the data', async () => {
  const first = namespaces.add('baseline');
  first.enforcesPolicies = true;
  first.apply(objectsFor(first));
  await first.rolledOut('raft');
  await first.until('the client runs', () => first.podsNamed('ledger-api').some(({ ready }) => ready));
  const client = first.podsNamed('ledger-api').find(({ ready }) => ready)!;
  const write = 'import os, urllib.request as web; [web.urlopen(os.environ["RAFT_URL"] + "/entry") for _ in range(60)]';
  await first.untilSucceeds('the client writes', () => first.exec(client.name, 'main', ['python3', '-c', write]));
  await first.type(`set -e\n${snippet('how-to/write-a-workload', 'first-backup')}`);
  const logsIn = (cluster: Cluster): string[] =>
    [0, 1, 2].map((ordinal) => readFileSync(join(cluster.claim(`data-raft-${ordinal}`), 'log'), 'utf8'));
  const [written] = logsIn(first);
  expect(written).toContain('/entry');
  await namespaces.remove(first);

  const second = namespaces.add('baseline');
  second.apply(objectsFor(second, snippet('how-to/write-a-workload', 'restore')));
  await second.rolledOut('raft');
  expect(await second.type(snippet('how-to/write-a-workload', 'restore-log'))).toMatch(/[0-9a-f]{64}/);
  expect(logsIn(second)).toEqual([written, written, written]);
});
