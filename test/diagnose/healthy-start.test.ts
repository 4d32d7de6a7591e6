/** Goal: while a database starts normally, nothing is called stuck, and no step can lose writes. */
import { claim, cluster, diagnosisOf, node, NOW, pod, waiting } from './live';

const ORDINALS = [0, 1, 2];
const LONG_AGO = '2026-03-02T09:00:00Z';
const ago = (seconds: number) => new Date(Date.parse(NOW) - seconds * 1000).toISOString().replace('.000', '');
const aged = (object: object, seconds: number): any =>
  JSON.parse(JSON.stringify(object).replaceAll(LONG_AGO, ago(seconds)));

function unready(ordinal: number): any {
  const server: any = pod(ordinal);
  server.status.conditions[1].status = 'False';
  server.status.containerStatuses[0].ready = false;
  return server;
}

function database(servers: any[] = ORDINALS.map(unready)): any[] {
  const objects: any[] = cluster(servers, {
    claims: ORDINALS.map((at) => claim(at)),
    nodes: ORDINALS.map((at) => node(at)),
  });
  Object.assign(objects[0].metadata, {
    annotations: { 'cdk8s-stateful/engine': 'mongodb' },
    creationTimestamp: LONG_AGO,
  });
  objects[0].spec.podManagementPolicy = 'Parallel';
  return objects;
}

describe('a server that has waited for its peers', () => {
  const refusal = (seconds: number) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: 'db-0.1', namespace: 'shop' },
    involvedObject: { kind: 'Pod', name: 'db-0', uid: 'uid-db-0' },
    type: 'Warning',
    reason: 'Unhealthy',
    message:
      'Startup probe failed: Refused (empty-voter): db-0 has no data.\n- Vote:\n    kubectl exec db-0 -- touch /vote\n',
    lastTimestamp: ago(seconds),
  });
  function answer(objects: any[]): object {
    const [{ state, steps }] = diagnosisOf(objects).sets;
    return { state, offersVote: JSON.stringify(steps).includes('touch') };
  }

  test.each([5, 120])('moves during the first start, %d seconds after it said so', (seconds) => {
    expect(answer([...aged(database(), 200), refusal(seconds)])).toEqual({ state: 'MOVES', offersVote: false });
  });

  test('is not stuck if a peer has started since', () => {
    const objects = database([aged(unready(0), 200), aged(unready(1), 200), aged(unready(2), 20)]);
    expect(answer([...objects, refusal(100)])).toEqual({ state: 'UNDECIDED', offersVote: false });
  });

  test('is stuck if it still waits although all peers run', () => {
    const objects = database(aged(ORDINALS.map(unready), 200));
    expect(answer([...objects, refusal(5)])).toEqual({ state: 'STUCK', offersVote: true });
    expect(answer([...database(), refusal(5)])).toEqual({ state: 'STUCK', offersVote: true });
  });
});

describe('an application', () => {
  const renamed = (server: any, name: string): any => ({
    ...server,
    metadata: {
      ...server.metadata,
      name: `db-${name}`,
      uid: name,
      ownerReferences: [],
      labels: {
        'app.kubernetes.io/name': name,
        'app.kubernetes.io/part-of': 'db',
        'app.kubernetes.io/instance': `db-${name}`,
      },
    },
    spec: { ...server.spec, volumes: [] },
  });
  const lacking = (message: string, name = 'api') => renamed(waiting(0, 'CreateContainerConfigError', message), name);
  const NO_LOGIN = 'secret "db-login-shop" not found';
  const accounts = renamed(unready(0), 'accounts');
  const stateAfter = (seconds: number, objects: any[]) =>
    diagnosisOf(aged(objects, seconds)).workloads.find(({ name }) => name === 'db-api')!.state;

  test.each([
    [46, 'MOVES'],
    [200, 'MOVES'],
    [1200, 'STUCK'],
  ])('that has waited for its login for %d seconds: %s', (seconds, state) => {
    expect(stateAfter(seconds, [lacking(NO_LOGIN), accounts, ...database()])).toBe(state);
  });

  test('is stuck at once if the servers cannot start', () => {
    const servers = ORDINALS.map((at) => waiting(at, 'ErrImagePull', 'server:1.0: not found'));
    expect(stateAfter(46, [lacking(NO_LOGIN), accounts, ...database(servers)])).toBe('STUCK');
  });

  test.each([
    ['Pending', 'MOVES'],
    ['Failed', 'STUCK'],
  ])('whose migration is %s: %s', (phase, state) => {
    const api = lacking('configmap "marks" not found');
    api.spec.containers[0].env = [{ name: 'MIGRATED_1', valueFrom: { configMapKeyRef: { name: 'marks', key: 'a' } } }];
    const migration = lacking(NO_LOGIN, 'migration');
    migration.spec.containers[0].env = [{ name: 'CONFIG_MAP', value: 'marks' }];
    migration.status.phase = phase;
    expect(stateAfter(46, [api, migration, accounts, ...database()])).toBe(state);
  });
});
