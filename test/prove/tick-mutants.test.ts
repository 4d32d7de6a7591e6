/**
 * Goal: find the next false tick before a user does. Each field and object of a sound input is removed or altered, one
 * at a time. A tick that stays, with no further assumption, needs an entry of HARMLESS.
 */
import { read } from './manifests';
import { sample, spread, ZONE } from './outage-manifests';
import { HARMLESS } from './harmless-edits';
import { PARALLEL } from './stating';
import { admitted } from '../../src/admission/admitted';
import { kubernetesOf } from '../../src/environment/kubernetes';
import { allObjects, mapLists, type WrittenManifests } from '../../src/manifest/objects';
import { statedBy } from '../../src/manifest/stated';
import { assumptionsIn } from '../../src/prove/outages/answer';
import { directAnswer } from '../../src/prove/stated';
import { subjectOf } from '../../src/subject';
import { sampled } from '../breadth';
import { synthesized } from '../docs/program';
import { textOf } from '../guards/program';

const kubernetes = kubernetesOf({});

const database = (engine: string, minutes: number, calls = ''): string =>
  textOf(
    synthesized(`const db = new StatefulDatabase(chart, 'db', { name: 'db', engine: Engine.${engine}, replicas: 3,
      storage: Size.gibibytes(10), topologySpreadConstraints: [{ topology: Topology.ZONE, minDomains: 3 }],
      backups: Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' })) });
    db.require(Guarantee.survives(Outage.ZONE), Guarantee.nodeUpgradesFinish(),
      Guarantee.losesAtMost(Duration.minutes(${minutes}), Outage.CLUSTER)); ${calls}`),
  );

const LINES = 'survives the loss of a zone\nnode upgrades finish';
const PLACED = spread(ZONE, { minDomains: 3 });
const KAFKA = {
  image: 'apache/kafka:4.0.0',
  env: Object.entries({
    KAFKA_LOG_DIRS: '/data/logs',
    KAFKA_PROCESS_ROLES: 'broker,controller',
    KAFKA_CONTROLLER_QUORUM_VOTERS: '0@db-0.db:9093,1@db-1.db:9093,2@db-2.db:9093',
    KAFKA_DEFAULT_REPLICATION_FACTOR: '3',
    KAFKA_MIN_INSYNC_REPLICAS: '2',
  }).map(([name, value]) => ({ name, value })),
};

const INPUTS: [name: string, yaml: () => string][] = [
  ['a declared server', () => sample(LINES, { pod: PLACED, failover: 'majority' })],
  ['plain Kafka', () => sample(LINES, { pod: PLACED, spec: PARALLEL, failover: '', server: KAFKA })],
  ['PostgreSQL with a pooler', () => database("postgresql({ version: '17' })", 5, 'db.addPooler();')],
  ['MySQL with dumps', () => database("mysql({ version: '8.4' })", 26 * 60)],
  ['etcd with dumps', () => database("etcd({ version: '3.6.0' })", 26 * 60)],
];

/** The assumptions of all lines. Undefined if a line has no tick, or the API server refuses the objects. */
function assumptionsOf(written: WrittenManifests): string[] | undefined {
  const { manifests, refusals } = admitted(written, kubernetes);
  if (refusals.length > 0 || manifests.statefulSets.length === 0) return undefined;
  const subject = subjectOf(manifests.statefulSets[0], kubernetes, manifests);
  const answers = statedBy(subject.manifest.raw).stated.map((stated) => directAnswer({ stated, subject, manifests })!);
  const isTicked = answers.length > 0 && answers.every(({ verdict }) => verdict === 'holds');
  return isTicked ? answers.flatMap(({ evidence }) => assumptionsIn(evidence)) : undefined;
}

function altered(value: unknown): unknown[] {
  if (typeof value === 'number') return [value === 1 ? 0 : 1];
  if (typeof value === 'boolean') return [!value];
  return typeof value === 'string' ? [/^\d+$/.test(value) ? '1' : 'other'] : [];
}

/** These parts are changed only as a whole. */
const WHOLE =
  /\.(?:resources|securityContext|ports|\w+Probe|valueFrom|rules|ingress|egress|data)$|volumeMounts\[[^\]]*\]$/;

/** Each copy of a value in which one part is removed or altered, with the path of that part. */
function* mutantsOf(value: any, path: string): Generator<[path: string, mutant: unknown]> {
  for (const each of altered(value)) yield [path, each];
  if (typeof value !== 'object' || value === null || WHOLE.test(path)) return;
  for (const [key, part] of Object.entries<any>(value)) {
    if (path === '' && ['apiVersion', 'kind'].includes(key)) continue;
    const inner = Array.isArray(value) ? `${path}[${part?.name ?? part?.whenUnsatisfiable ?? ''}]` : `${path}.${key}`;
    const replaced = (...parts: unknown[]) =>
      Array.isArray(value)
        ? value.flatMap((each, at) => (at === Number(key) ? parts : [each]))
        : Object.fromEntries(
            Object.entries(value).flatMap(([name, each]) => (name === key ? parts : [each]).map((one) => [name, one])),
          );
    yield [inner, replaced()];
    for (const [at, mutant] of mutantsOf(part, inner)) yield [at, replaced(mutant)];
  }
}

test.each(sampled(3, INPUTS))('%s', (_, yaml) => {
  const { manifests: written } = read(yaml());
  const sound = assumptionsOf(written);
  expect(sound).toBeDefined();
  const unexplained = new Set<string>();
  let tried = 0;
  for (const object of allObjects(written)) {
    for (const [path, raw] of [['', undefined] as const, ...mutantsOf(object.raw, '')]) {
      const edit = `${object.kind} ${object.name} ${path}`;
      if (HARMLESS.some(([pattern]) => pattern.test(edit))) continue;
      const mutated = mapLists(written, (all) =>
        all.flatMap((each): any =>
          each !== object ? each : raw === undefined ? [] : { ...each, raw, source: undefined },
        ),
      );
      tried++;
      if (assumptionsOf(mutated)?.every((each) => sound!.includes(each))) unexplained.add(edit);
    }
  }
  expect([...unexplained].join('\n')).toBe('');
  expect(tried).toBeGreaterThan(10);
});
