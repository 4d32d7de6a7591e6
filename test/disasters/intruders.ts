import { X509Certificate } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import { Disaster } from './disaster';
import { recoverMajority } from './faults';
import { Client } from '../fixture/client';
import { keepLogs } from '../fixture/failure';
import { Fixture } from '../fixture/fixture';
import { judge } from '../fixture/judge';
import { CLIENT } from '../fixture/program';
import { readSecret } from '../fixture/secrets';
import { hostOf, PODS } from '../fixture/target';
import { claimsOf } from '../nodes/claims';
import { authority } from '../engines/shared/authority';
import { inNamespace } from '../engines/shared/drill';
import { Cluster, Secrets } from '../nodes/cluster';

/** Seconds in which the nodes follow a change of pods or policies. */
const POLICY = 5;

/** Whether a file in the folder has the name of the client's table, stream or queue, or is named after it. */
const hasData = (folder: string): boolean =>
  spawnSync('sh', ['-c', 'find . | grep -q disasters || grep -rqF disasters .'], { cwd: folder }).status === 0;

/** The ports of the first server that accept a connection from a pod without the labels of a client. */
async function portsOpenTo(stranger: Client, { cluster }: Fixture): Promise<number[]> {
  const server = cluster.pod(PODS[0]);
  const isOpen = async (port: number) => {
    const { status } = await stranger.exec(CLIENT, [
      'timeout',
      '3',
      'bash',
      '-c',
      `: <> /dev/tcp/${server.address}/${port}`,
    ]);
    return status === 0;
  };
  const ports = server.listeningPorts();
  const answers = await Promise.all(ports.map(isOpen));
  return ports.filter((_, index) => answers[index]);
}

/** The Secrets of the database, with other values and a certificate of another CA. */
function secretsOfStranger({ cluster, set }: Fixture): Secrets {
  const names = cluster.kubectl(['get', 'secrets', '--output=jsonpath={.items[*].metadata.name}']).split(' ');
  const forge = (name: string) => Object.keys(readSecret(cluster, name)).map((key) => [key, 'Stranger7Kq4Zr9']);
  const { secretName } = set.spec.template.spec.volumes.find(({ name }: any) => name === 'certificates').secret;
  const real = readSecret(cluster, secretName);
  const own = authority(new X509Certificate(real['tls.crt']).subjectAltName!);
  const certificate = { ...own, 'ca.crt': own['ca.crt'] + real['ca.crt'] };
  return {
    ...Object.fromEntries(names.map((name) => [name, Object.fromEntries(forge(name))])),
    [secretName]: certificate,
  };
}

/**
 * Starts the pod of the last server once more, in another namespace and with Secrets of its own. It knows the addresses
 * of the servers and trusts their authority. Returns whether it was given data.
 */
async function isStrangerServed(database: Fixture, wait: () => Promise<void>): Promise<boolean> {
  const { cluster, target, objects } = database;
  const services = objects.filter(({ kind }) => kind === 'Service').map(({ metadata }) => metadata.name);
  const other = new Cluster({ imageOf: target.imageOf, secrets: secretsOfStranger(database) });
  try {
    const { name, metadata, spec } = cluster.pod(PODS[2]);
    const hostAliases = PODS.slice(0, 2).map((pod) => ({
      ip: cluster.pod(pod).address,
      hostnames: [hostOf(pod), ...services].flatMap((host) =>
        ['', `.${cluster.namespace}.svc`, `.${cluster.namespace}.svc.cluster.local`].map((domain) => host + domain),
      ),
    }));
    const pod = {
      kind: 'Pod',
      metadata: { name, labels: metadata.labels },
      spec: { ...spec, hostAliases, nodeName: undefined, affinity: undefined },
    };
    const needed = objects.filter(({ kind }) => ['ConfigMap', 'Service', 'ServiceAccount'].includes(kind));
    other.apply(inNamespace(cluster.namespace, [...needed, pod]));
    await other.until('the stranger has started', () =>
      other.pod(name).statuses.some(({ containerID }) => containerID),
    );
    await wait();
    return claimsOf(spec).some((claim) => hasData(other.claim(claim)));
  } finally {
    await other.end();
  }
}

export const STRANGER: Disaster = {
  name: 'a stranger tries each port',
  cause: async ({ database, database: { cluster, client, target }, wait }) => {
    const server = cluster.pod(PODS[0]);
    const declared = server.spec.containers.flatMap(({ ports = [] }: any) =>
      ports.map(({ containerPort }: any) => containerPort),
    );
    const listening = server.listeningPorts();
    expect(listening.filter((port) => !declared.includes(port))).toEqual([]);

    const stranger = new Client(cluster, { ...client.template, metadata: {} }, {});
    expect(await stranger.exec(CLIENT, ['true'])).toMatchObject({ status: 0 });
    await wait(POLICY, POLICY);
    expect(await portsOpenTo(stranger, database)).toEqual([]);

    // Many network plugins enforce no NetworkPolicy.
    cluster.enforcesPolicies = false;
    await wait(POLICY, POLICY);
    expect(await portsOpenTo(stranger, database)).toEqual(listening);
    stranger.restart();
    const { status } = await client.run('elements', { password: 'wrong', isAnonymous: true });
    expect(status).toBe(target.asksNoClient && database.props.props?.tlsSecretName ? 0 : 1);
    expect(claimsOf(server.spec).some((claim) => hasData(cluster.claim(claim)))).toBe(true);
    expect(await isStrangerServed(database, () => wait(45, 45))).toBe(false);
    cluster.enforcesPolicies = true;
  },
};

export const NAMESAKE: Disaster = {
  name: 'a set of the same name in another namespace gets its addresses',
  cause: async (scene) => {
    const { database, wait } = scene;
    const twin = new Fixture(database.target, database.props);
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
      expect(await judge(twin, recording)).toMatchObject({ lost: [], foreign: [], registers: { swaps: 'Ok' } });
    } catch (error) {
      throw new Error(`${(error as Error).message}\nSee also ${keepLogs(twin, 'namesake', [], error)}`);
    } finally {
      database.cluster.enforcesPolicies = true;
      await twin.cluster.end();
    }
  },
};
