/**
 * Goal: Kafka's page is right about servers that reach the controllers of another cluster. In the disaster with the
 * namesake, that depends on the cache of DNS. Here, /etc/hosts has the wrong addresses.
 */
import { findMisconnected, reconnect } from './reconnect';
import { KAFKA } from './target';
import { Fixture } from '../../fixture/fixture';
import { judge } from '../../fixture/judge';
import { hostOf, PODS } from '../../fixture/target';
import { pause } from '../../nodes/processes';

/** Seconds after which Kafka has given up a connection that gets no answer, and has tried a new one. */
const RETRY = 30;

/** Lets the names of each server's peers lead to the namesake. Returns a function that corrects them. */
function misdirect({ cluster }: Fixture, namesake: Fixture): () => void {
  const corrections = PODS.flatMap((pod) => {
    const peers = PODS.filter((peer) => peer !== pod);
    return peers.map((peer) => cluster.pod(pod).misdirect(hostOf(peer), namesake.cluster.pod(peer).address));
  });
  return () => corrections.forEach((correct) => correct());
}

async function breakConnections({ cluster }: Fixture): Promise<void> {
  for (const pod of PODS) cluster.pod(pod).setCutOff(true);
  await pause(RETRY);
  for (const pod of PODS) cluster.pod(pod).setCutOff(false);
}

test('servers with a CA of their own find each other again by themselves', async () => {
  const [database, namesake] = [1, 2].map(() => new Fixture(KAFKA, { props: { tlsSecretName: undefined } }));
  try {
    await Promise.all([database.start(), namesake.start()]);
    const recording = await database.record();
    const correctNames = misdirect(database, namesake);
    await breakConnections(database);
    await pause(RETRY);
    expect(await findMisconnected(database)).toEqual([]);
    correctNames();
    expect(await judge(database, recording)).toMatchObject({ lost: [], foreign: [] });
  } finally {
    await namesake.cluster.end();
    await database.cluster.end();
  }
});

test('without a NetworkPolicy, servers stay connected to another cluster until their pods are deleted', async () => {
  const database = new Fixture(KAFKA);
  const namesake = new Fixture(KAFKA);
  for (const { cluster } of [database, namesake]) cluster.enforcesPolicies = true;
  try {
    await Promise.all([database.start(), namesake.start()]);
    const recording = await database.record();
    const otherRecording = await namesake.record();

    const correctNames = misdirect(database, namesake);
    await breakConnections(database);
    await pause(RETRY);
    expect(await findMisconnected(database)).toEqual([]);

    namesake.cluster.enforcesPolicies = false;
    await database.cluster.until('all servers reach the namesake', async () => {
      const pods = await findMisconnected(database);
      return pods.length === PODS.length;
    });
    await pause(RETRY);
    correctNames();
    await pause(RETRY);
    expect(await findMisconnected(database)).toEqual(PODS);

    await reconnect(database);
    expect(await judge(database, recording)).toMatchObject({ lost: [], foreign: [] });
    expect(await judge(namesake, otherRecording)).toMatchObject({ lost: [], foreign: [] });
    expect(await findMisconnected(database)).toEqual([]);
  } finally {
    await namesake.cluster.end();
    await database.cluster.end();
  }
});
