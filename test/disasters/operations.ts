import { X509Certificate } from 'node:crypto';
import { Yaml } from 'cdk8s';
import { outcome } from '../edits/outcome';
import { Scene } from '../fixture/judge';
import { issueCertificate, readSecret, renewCertificate } from '../fixture/secrets';
import { hostOf, PODS } from '../fixture/target';
import { Secrets } from '../nodes/cluster';
import { Disaster } from './disaster';
import { pause } from '../nodes/processes';

/** RabbitMQ's default is to delete a message after 20 deliveries. */
const CRASHES = 25;
/** The seconds that the kubelets of these nodes take to update a volume. */
const FILES_ARRIVE = 12;

export const UPGRADE: Disaster = {
  name: 'each upgrade step',
  startsWith: 'the earliest version',
  cause: async ({ database, database: { target }, recording }) => {
    const between = target.earlierVersions.slice(1).map((version) => ({ options: { version } }));
    for (const edit of [...between, {}]) {
      await database.deploy(edit);
      await target.afterUpgrade?.(database);
      await recording.moreWrites();
    }
  },
};

export const QUIET: Disaster = {
  name: 'no fault: clients read what was just written',
  workers: { pause: 20 },
  linearizable: 'all',
  cause: ({ wait }) => wait(10, 10),
};

/** `plan` has to pass the update, and to say whether the servers restart. If they do not, a rollout follows. */
export async function updateLibrary({ database }: Scene): Promise<void> {
  const { objects, runs } = database;
  const updated = database.synthesize();
  const answer = outcome(Yaml.stringify(...objects), Yaml.stringify(...updated));
  expect(['nothing', 'live', 'rolls']).toContain(answer);
  await database.deploy(updated);
  const restarted = database.runs.filter((run) => !runs.includes(run));
  expect(restarted).toHaveLength(answer === 'rolls' ? runs.length : 0);
  if (answer !== 'rolls') await database.restart();
}

/** A server that restarts before its turn in the rollout gets the new files in the old pod. */
async function restartWithNewFiles({ database, database: { cluster } }: Scene): Promise<void> {
  const mounted = database.set.spec.template.spec.volumes.map(({ configMap }: any) => configMap?.name);
  const isMounted = ({ kind, metadata }: any): boolean => kind === 'ConfigMap' && mounted.includes(metadata.name);
  const files = database.synthesize().filter(isMounted);
  if (files.length === 0) return;
  const [, follower] = await database.roles();
  cluster.kubectl(['apply', '--filename=-'], Yaml.stringify(...files));
  await pause(FILES_ARRIVE);
  await database.kill(follower);
  await cluster.until(`${follower} is ready again`, () => cluster.areReady(follower));
  await database.settled();
}

export const UPDATE: Disaster = {
  name: 'the library is updated from the last release',
  startsWith: 'the last release',
  cause: async (scene) => {
    await restartWithNewFiles(scene);
    await updateLibrary(scene);
  },
};

/** No disaster can follow it. */
export const SCALE_TO_ONE: Disaster = {
  name: 'three servers become one',
  cause: ({ database }) => database.deploy({ props: { replicas: 1 } }),
};

export const RENEWAL: Disaster = {
  name: 'the certificate is renewed, after three wrong attempts',
  cause: async ({ database: { cluster, client, objects }, recording }) => {
    const all = async (certificate: Secrets[string]): Promise<boolean> => {
      const serials = await Promise.all(PODS.map((pod) => client.ask<string>('served', { server: hostOf(pod) })));
      return serials.every((serial) => serial === new X509Certificate(certificate['tls.crt']).serialNumber);
    };
    const pods = PODS.map((name) => cluster.pods.get(name)!);
    const restarts = pods.map((pod) => pod.restarts);
    const refusals = (): number[] =>
      pods.map((pod) => new Set(pod.log(pod.spec.containers[0].name).match(/\(certificate-unusable\).*/g)).size);
    const request = objects.find(({ kind }) => kind === 'Certificate');
    const old = readSecret(cluster, 'certificate');
    expect(await all(old)).toBe(true);
    const attempts = [
      { 'tls.crt': issueCertificate(request)['tls.crt'] },
      { 'tls.crt': '' },
      issueCertificate(request, 0),
    ];
    for (const [index, files] of attempts.entries()) {
      cluster.setSecret('certificate', { ...old, ...files });
      await cluster.until('each server says why it keeps its certificate', () =>
        refusals().every((count) => count > index),
      );
      // A server would have loaded the files by then.
      await pause(FILES_ARRIVE);
      await recording.moreWrites();
      expect(await all(old)).toBe(true);
    }
    expect(pods.map((pod) => pod.restarts)).toEqual(restarts);
    const renewed = renewCertificate(cluster, request);
    await cluster.until('all servers show the new certificate', () => pause(5).then(() => all(renewed)));
  },
};

export const CRASHING_CONSUMER: Disaster = {
  name: 'a consumer crashes again and again',
  cause: async ({ database: { client } }) => {
    // The history is judged afterwards, so a message that is deleted counts as lost.
    for (let crashes = 0; crashes < CRASHES; crashes++) expect(await client.ask('take')).toBeGreaterThan(0);
  },
};
