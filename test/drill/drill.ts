/**
 * Goal: an aged database survives the loss of a zone. After the loss of everything but the bucket, one apply brings back
 * its rows and rights, and its writes up to the stated recovery point objective.
 */
import { Store } from '../continuous/store';
import { toolImage } from '../engines/shared/tool-images';
import { awaitJob, outcomeOf, runJob } from './jobs';
import { expectObjectiveKept, expectProved, loseCluster, survivesLostZone } from './outages';
import { applications, createSite, RESTORING } from './site';
import { DrillSubject } from './subject';
import { endedAfter, withCluster } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
import { Call } from '../fixture/history';
import { BEGINS_AGAIN, pattern, RESTORED_ALREADY } from '../messages';

/** Runs a script once, in the latest pod with this prefix. Returns its output, or throws its error. */
async function runIn({ cluster }: Fixture, prefix: string, script: string): Promise<string> {
  const { name, spec } = cluster.podsNamed(prefix).at(-1)!;
  const { status, stdout, stderr } = await cluster.exec(name, spec.containers[0].name, ['sh', '-ec', script], 200);
  if (status !== 0) throw new Error(`${script}\n${stdout}${stderr}`);
  return stdout.trim();
}

/** Returns the description of the database at its last backup. */
async function age(site: Fixture, subject: DrillSubject): Promise<string> {
  const { server, described, verified } = subject;
  await site.start();
  await awaitJob(site, 'migration');
  expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
  await runIn(site, 'shop-0', server.age);
  await site.deploy(applications(subject, 2));
  await awaitJob(site, 'migration');
  const description = await runIn(site, 'shop-0', server.describe);
  for (const part of described) expect(description).toContain(part);

  const [, file] = /^succeeded.*Uploaded (\S+)/s.exec(await runJob(site, 'backup'))!;
  expect(await runJob(site, 'verify')).toMatch(new RegExp(`^succeeded.*Verified ${file}: ${verified}`, 's'));
  return description;
}

/** Lets the CronJob run under writes. The cluster is lost at the worst time: when the next dump is about to begin. */
async function loseBetweenDumps(site: Fixture): Promise<readonly Call[]> {
  const { cluster } = site;
  const recording = await site.record();
  const status = async (): Promise<any> =>
    JSON.parse(await cluster.type('kubectl get cronjob shop-backup --output=json')).status;
  await cluster.type(`kubectl patch cronjob shop-backup --patch='{"spec": {"suspend": false}}'`);
  const earlier = (await status()).lastSuccessfulTime;
  await cluster.until('a scheduled dump is in the bucket', async () => (await status()).lastSuccessfulTime !== earlier);
  // The first Job was late, because the CronJob had been suspended.
  for (let jobs = 0; jobs < 2; jobs++) {
    const last = (await status()).lastScheduleTime;
    await cluster.until('the next dump is due', async () => (await status()).lastScheduleTime !== last);
  }
  return loseCluster(site, recording);
}

/** Stops the restore half-way, sees that nothing uses the database, and kills the pod. */
async function interruptRestore(site: Fixture, { server }: DrillSubject): Promise<void> {
  const { cluster } = site;
  await cluster.until('a server is ready', () => cluster.areReady('shop-0'));
  await site.ask(0, `set -e; ${server.awaitPart}`);
  const restore = cluster.podsNamed('shop-restore').at(-1)!;
  restore.setFrozen(true);
  const refusal = await runJob(site, 'backup');
  expect(refusal).toMatch(/^failed.*backup-before-restore/s);
  expect(await cluster.type(/kubectl .*/.exec(refusal)![0])).not.toContain('No resources');
  expect((await site.run('shop-0', server.logIn)).status).not.toBe(0);
  expect(cluster.kubectl(['get', 'secrets', '--output=name'])).not.toContain('login');
  await cluster.delete(restore.name, 0);
  expect(await outcomeOf(site, 'shop-restore')).toMatch(pattern`^succeeded.*${BEGINS_AGAIN}.*Restored shop-`);
}

async function recover(
  site: Fixture,
  subject: DrillSubject,
  description: string,
  calls: readonly Call[],
): Promise<void> {
  const { client, server } = subject;
  site.keep(applications(subject, 2));
  site.apply(RESTORING);
  await interruptRestore(site, subject);
  await site.settled();
  await site.cluster.type('kubectl rollout status deployment/auditor');
  expect(await outcomeOf(site, 'shop-shop-migrate')).toContain('found 1000 orders');
  await expectObjectiveKept(site, calls, 'dumps');
  if (server.dropWrites) await runIn(site, 'shop-0', server.dropWrites);
  expect(await runIn(site, 'shop-0', server.describe)).toBe(description);
  await runIn(site, 'shop-0', server.logIn);
  await expect(runIn(site, 'auditor', client.write)).rejects.toThrow();
  expect(await site.asApplication(client.write)).toMatchObject({ status: 0, stdout: '1001\n' });

  // An update of the library runs the Job again, when the bucket has newer backups.
  expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
  await site.cluster.type('kubectl delete job --selector app.kubernetes.io/name=restore --cascade=foreground');
  site.apply(RESTORING);
  expect(await outcomeOf(site, 'shop-restore')).toMatch(pattern`^succeeded.*${RESTORED_ALREADY}`);
  expect(await runIn(site, 'auditor', client.count)).toBe('1001');
}

export function testDrill(subject: DrillSubject): void {
  test(`${subject.target.descriptor.title} keeps what it states about outages, and comes back from the bucket`, () =>
    withCluster({ imageOf: (name) => toolImage(name)! }, async (elsewhere) => {
      const store = new Store(elsewhere);
      let description = '';
      let calls: readonly Call[] = [];
      await endedAfter(createSite(subject, store), async (lost) => {
        expectProved(lost.synthesize(), subject.isStandalone ? 1 : 2);
        description = await age(lost, subject);
        if (!subject.isStandalone) await survivesLostZone(lost);
        calls = await loseBetweenDumps(lost);
      });
      await endedAfter(createSite(subject, store), (rebuilt) => recover(rebuilt, subject, description, calls));
    }));
}
