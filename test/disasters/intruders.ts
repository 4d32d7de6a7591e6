import { spawnSync } from 'node:child_process';
import { CLIENT, Client } from './client';
import { Database, hostOf, PODS, secretsOf } from './database';
import { Disaster } from './disaster';
import { keep } from './failure';
import { recoverMajority } from './faults';
import { SET } from './target';
import { authority } from '../engines/shared/authority';
import { inNamespace } from '../engines/shared/drill';
import { Cluster } from '../nodes/cluster';

/** Seconds in which the nodes follow a change of pods or policies. */
const POLICY = 5;

/** Whether a file in the folder has the name of the client's table, stream or queue, or is named after it. */
const hasData = (folder: string): boolean =>
  spawnSync('sh', ['-c', 'find . | grep -q disasters || grep -rqF disasters .'], { cwd: folder }).status === 0;

/** The ports of the first server that accept a connection from a pod without the labels of a client. */
async function portsOpenTo(stranger: Client, { cluster }: Database): Promise<number[]> {
  const server = cluster.pod(PODS[0]);
  const isOpen = async (port: number) =>
    (
      await cluster.exec(stranger.name, CLIENT, [
        'timeout',
        '3',
        'bash',
        '-c',
        `: <> /dev/tcp/${server.address}/${port}`,
      ])
    ).status === 0;
  const ports = server.listeningPorts();
  const answers = await Promise.all(ports.map(isOpen));
  return ports.filter((_, index) => answers[index]);
}

/**
 * Starts the pod of the last server once more, in another namespace and with Secrets of its own. It knows the addresses
 * of the servers and trusts their authority. Returns whether it was given data.
 */
async function isStrangerServed(database: Database, wait: () => Promise<void>): Promise<boolean> {
  const { cluster, target, site } = database;
  const own = authority(site.names);
  const certificate = { ...own, 'ca.crt': own['ca.crt'] + site.certificate['ca.crt'] };
  const other = new Cluster({ imageOf: target.imageOf, secrets: { ...secretsOf(target, 'stranger'), certificate } });
  try {
    const { name, metadata, spec } = cluster.pod(PODS[2]);
    const hostAliases = PODS.slice(0, 2).map((pod) => ({
      ip: cluster.pod(pod).address,
      hostnames: [hostOf(pod), `${SET}-headless`, `${SET}-${target.service}`].flatMap((host) =>
        ['', `.${cluster.namespace}.svc`, `.${cluster.namespace}.svc.cluster.local`].map((domain) => host + domain),
      ),
    }));
    const pod = {
      kind: 'Pod',
      metadata: { name, labels: metadata.labels },
      spec: { ...spec, hostAliases, nodeName: undefined, affinity: undefined },
    };
    const needed = database
      .synthesize()
      .filter(({ kind }) => ['ConfigMap', 'Service', 'ServiceAccount'].includes(kind));
    other.apply(inNamespace(cluster.namespace, [...needed, pod]));
    await other.until('the stranger has started', () =>
      other.pod(name).statuses.some(({ containerID }) => containerID),
    );
    await wait();
    return database.claimsOf(name).some((claim) => hasData(other.claim(claim)));
  } finally {
    await other.end();
  }
}

export const STRANGER: Disaster = {
  name: 'a stranger tries each port',
  cause: async ({ database, database: { cluster, client, target, props, site }, wait }) => {
    const server = cluster.pod(PODS[0]);
    const declared = server.spec.containers.flatMap(({ ports = [] }: any) =>
      ports.map(({ containerPort }: any) => containerPort),
    );
    const listening = server.listeningPorts();
    expect(listening.filter((port) => !declared.includes(port))).toEqual([]);

    const stranger = new Client(cluster, { engine: target.name, set: SET, host: '', port: 0 }, 'stranger', {});
    await cluster.until('the stranger runs', () => cluster.areReady(stranger.name));
    await wait(POLICY, POLICY);
    expect(await portsOpenTo(stranger, database)).toEqual([]);

    // Many network plugins enforce no NetworkPolicy.
    cluster.enforcesPolicies = false;
    await wait(POLICY, POLICY);
    expect(await portsOpenTo(stranger, database)).toEqual(listening);
    await cluster.delete(stranger.name, 0);
    if (props.isEncrypted || target.guardsWithoutTls) {
      const certificate = props.isEncrypted ? { 'ca.crt': site.certificate['ca.crt'] } : undefined;
      expect((await client.run('elements', { password: 'wrong', certificate })).status).toBe(
        target.asksNoClient ? 0 : 1,
      );
      expect(PODS.some((pod) => database.claimsOf(pod).some((claim) => hasData(cluster.claim(claim))))).toBe(true);
      expect(await isStrangerServed(database, () => wait(45, 45))).toBe(false);
    }
    cluster.enforcesPolicies = true;
  },
};

export const NAMESAKE: Disaster = {
  name: 'a set of the same name in another namespace gets its addresses',
  cause: async (scene) => {
    const { database, wait } = scene;
    const twin = new Database(database.target, { isEncrypted: database.props.isEncrypted, beside: database });
    const clusters = [database.cluster, twin.cluster];
    try {
      await twin.start();
      const recording = await twin.record();
      // The servers that stay keep calling the addresses that they know.
      const moved = PODS.slice(1);
      for (const [index, cluster] of clusters.entries()) {
        cluster.enforcesPolicies = false;
        for (const pod of moved) cluster.chooseAddress(pod, clusters[1 - index].pod(pod).address);
      }
      await Promise.all(clusters.map((cluster) => cluster.powerOff(...moved)));
      for (const cluster of clusters) cluster.bringBack(...moved);
      const scenes = [scene, { ...scene, database: twin, recording }];
      await Promise.all(scenes.map(recoverMajority));
      await Promise.all([database.settled(), twin.settled()]);
      await wait(20, 20);
      expect(await twin.judge(recording)).toMatchObject({ lost: [], foreign: [], registers: { swaps: 'Ok' } });
    } catch (error) {
      throw new Error(`${(error as Error).message}\nSee also ${keep(twin, 'namesake', [], error)}`);
    } finally {
      database.cluster.enforcesPolicies = true;
      await twin.cluster.end();
    }
  },
};
