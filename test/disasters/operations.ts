import { X509Certificate } from 'node:crypto';
import { hostOf, PODS } from './database';
import { Disaster } from './disaster';
import { pause } from '../nodes/processes';

/** Seconds in which servers have to load a renewed certificate by themselves. */
const RELOAD = 150;
/** RabbitMQ's default is to delete a message after 20 deliveries. */
const CRASHES = 25;

export const UPGRADE: Disaster = {
  name: 'each upgrade step',
  startsWith: 'earliest',
  cause: async ({ database, database: { target }, recording }) => {
    for (const version of target.versions.slice(1)) {
      await database.deploy(version);
      await target.afterUpgrade?.(database);
      await recording.moreWrites(10);
    }
  },
};

export const QUIET: Disaster = {
  name: 'no fault: clients read what was just written',
  workers: { pause: 20 },
  cause: ({ wait }) => wait(10, 10),
};

export const RESTART: Disaster = {
  name: 'a rolling restart',
  cause: ({ database }) => database.restart(),
};

export const DELETION: Disaster = {
  name: 'the pod of the leader is deleted',
  cause: async ({ database }) => database.cluster.delete((await database.roles())[0]),
};

export const RENEWAL: Disaster = {
  name: 'the certificate is renewed',
  cause: async ({ database, database: { cluster, client, site }, byHand }) => {
    const all = async (certificate: typeof site.certificate): Promise<boolean> => {
      const serials = await Promise.all(PODS.map((pod) => client.ask<string>('served', { host: hostOf(pod) })));
      return serials.every((serial) => serial === new X509Certificate(certificate['tls.crt']).serialNumber);
    };
    expect(await all(site.certificate)).toBe(true);
    cluster.setSecret('certificate', site.renewed);
    for (const end = Date.now() + RELOAD * 1000; Date.now() < end; await pause(5)) if (await all(site.renewed)) return;
    byHand();
    await database.restart();
    expect(await all(site.renewed)).toBe(true);
  },
};

export const CRASHING_CONSUMER: Disaster = {
  name: 'a consumer crashes again and again',
  cause: async ({ database: { client } }) => {
    // The history is judged afterwards, so a message that is deleted counts as lost.
    for (let crashes = 0; crashes < CRASHES; crashes++) expect(await client.ask('take')).toBeGreaterThan(0);
  },
};
