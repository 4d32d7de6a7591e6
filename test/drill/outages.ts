/** The loss of a zone and of the cluster under writes, compared with what the program states and `prove` ticks. */
import { Duration } from 'cdk8s';
import { OUTAGE_EVENTS } from '../../projenrc/results/measurements';
import { Guarantee, Outage } from '../../src';
import { Topology } from '../../src/constructs/kplus';
import { prove } from '../../src/prove';
import { ADDRESS } from '../continuous/store';
import { Edit } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { Call, checkSet, isAnsweredWrite } from '../fixture/history';
import { survives } from '../fixture/judge';
import { Recording } from '../fixture/recording';
import { textOf } from '../guards/program';
import { recorded } from '../nodes/record';
import { read } from '../prove/manifests';

const ZONE = 'topology.kubernetes.io/zone';

/** A dump or a WAL segment is due each minute. The rest is for its way into the bucket. */
const OBJECTIVE = Duration.minutes(3);

/** Valkey acknowledges a write before a replica has it. The fixture's client waits for a replica by itself. */
export const statedOutages = (engine: string): Guarantee[] => [
  engine === 'valkey' ? Guarantee.atLeastReadyAfter(2, Outage.ZONE) : Guarantee.survives(Outage.ZONE),
  Guarantee.losesAtMost(OBJECTIVE, Outage.CLUSTER),
];

export const SPREAD: Edit = { props: { topologySpreadConstraints: [{ topology: Topology.ZONE }] } };

/** The test's store has the address of a Service, and stands for a bucket outside of the cluster. */
export function expectProved(objects: readonly any[], statements = 2): void {
  const { namespace } = objects.find(({ kind }) => kind === 'StatefulSet').metadata;
  const metadata = { name: ADDRESS.caConfigMapName, namespace };
  const authority = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'ca.crt': 'a certificate' } };
  const [{ summary }] = prove(
    read(textOf([...objects, authority]).replaceAll(ADDRESS.endpoint, 'https://s3.example.com')),
  ).sets;
  const stated = summary!.statements.filter(({ guarantee }) => guarantee?.startsWith('stated/'));
  expect(stated.map(({ status }) => status)).toEqual(Array(statements).fill('proved'));
}

function nodesInZoneOf({ cluster }: Fixture, pod: string): string[] {
  const nodes: any[] = JSON.parse(cluster.kubectl(['get', 'nodes', '--output=json'])).items;
  const { labels } = nodes.find(({ metadata }) => metadata.name === cluster.pod(pod).spec.nodeName).metadata;
  return nodes.filter(({ metadata }) => metadata.labels[ZONE] === labels[ZONE]).map(({ metadata }) => metadata.name);
}

/** The zone stays off until writes are answered again, and the control plane has noticed the loss. Nobody acts. */
export async function survivesLostZone(site: Fixture): Promise<void> {
  const { cluster } = site;
  const [leader] = await site.roles();
  const nodes = nodesInZoneOf(site, leader);
  // The application runs in the other zones.
  cluster.kubectl(['cordon', ...nodes]);
  site.client.restart();
  const cause = async ({ recording }: { recording: Recording }): Promise<void> => {
    // Each server of Galera takes writes, so each connection names another leader.
    if (site.target.descriptor.name !== 'mariadb') expect((await site.roles())[0]).toBe(leader);
    await recording.moreWrites(50);
    await cluster.withoutNodes(nodes, async () => {
      await cluster.until(`${leader} counts as lost`, () => !cluster.areReady(leader));
      await recording.moreWrites(50);
    });
    cluster.kubectl(['uncordon', ...nodes]);
  };
  await survives(site, OUTAGE_EVENTS.zone, cause, { table: 'outages' });
}

/** Stops all pods but the clients, and lets no pod start, so that nothing more reaches the bucket. The caller ends the site. */
export async function loseCluster(site: Fixture, recording: Recording): Promise<readonly Call[]> {
  const pods = site.cluster.podsNamed(site.name).filter(({ spec }) => spec.nodeName);
  site.cluster.kubectl(['cordon', '--selector=kubernetes.io/hostname']);
  for (const pod of pods) pod.setFrozen(true);
  await site.stop(recording);
  return site.calls;
}

/** Fails unless some writes are lost, because the cluster was lost too late otherwise. Returns the lost elements. */
export async function expectObjectiveKept(
  rebuilt: Fixture,
  calls: readonly Call[],
  backups: 'dumps' | 'continuous',
): Promise<number[]> {
  const { lost, foreign } = checkSet(calls, await rebuilt.client.ask<number[]>('elements', {}));
  const answered = calls.filter(isAnsweredWrite);
  const ends = answered.map(({ end }) => end);
  const endsOfLost = answered.filter(({ kind, value }) => kind === 'add' && lost.includes(value)).map(({ end }) => end);
  const recoveryPoint = Math.ceil((Math.max(...ends) - Math.min(...endsOfLost)) / 1e6);
  await recorded(
    { table: 'outages', server: rebuilt.target.server, event: OUTAGE_EVENTS[backups] },
    async (measured) => {
      measured({ lost: lost.length, recoveryPoint, isByHand: true });
      expect({ foreign, hasLostWrites: lost.length > 0 }).toEqual({ foreign: [], hasLostWrites: true });
      expect(recoveryPoint).toBeLessThanOrEqual(OBJECTIVE.toSeconds());
    },
  );
  return lost;
}
