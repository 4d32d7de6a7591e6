import { X509Certificate } from 'node:crypto';
import { CERTIFICATE, hostOf, PODS, RENEWED } from './database';
import { Disaster } from './disaster';
import { pause } from '../kubelet/pod';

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

export const RENEWAL: Disaster = {
  name: 'the certificate is renewed',
  cause: async ({ database, database: { cluster, client }, byHand }) => {
    const all = async (certificate: typeof CERTIFICATE): Promise<boolean> => {
      const serials = await Promise.all(PODS.map(pod => client.ask<string>('served', { host: hostOf(pod) })));
      return serials.every(serial => serial === new X509Certificate(certificate['tls.crt']).serialNumber);
    };
    expect(await all(CERTIFICATE)).toBe(true);
    cluster.setSecret('certificate', RENEWED);
    await database.deploy();
    for (const end = Date.now() + RELOAD * 1000; Date.now() < end; await pause(5)) if (await all(RENEWED)) return;
    byHand();
    await database.restart();
    expect(await all(RENEWED)).toBe(true);
  },
};

export const CRASHING_CONSUMER: Disaster = {
  name: 'a consumer crashes again and again',
  cause: async ({ database: { client } }) => {
    // The history is judged afterwards, so a message that is deleted counts as lost.
    for (let crashes = 0; crashes < CRASHES; crashes++) expect(await client.ask('take')).toBeGreaterThan(0);
  },
};
