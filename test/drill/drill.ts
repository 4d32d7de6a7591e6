/** Goal: after the loss of everything but the bucket, one apply brings back the rows and rights of an aged database. */
import { awaitJob, outcomeOf, runJob } from './jobs';
import { applications, createSite, restoring, startBucket } from './site';
import { DrillSubject } from './subject';
import { backupsIn, endedAfter } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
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

  expect(await runJob(site, 'backup')).toMatch(/^succeeded.*Deleted shop-/s);
  const [file] = backupsIn(site.cluster);
  expect(await runJob(site, 'verify')).toMatch(new RegExp(`^succeeded.*Verified ${file}: ${verified}`, 's'));
  return description;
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

async function recover(site: Fixture, subject: DrillSubject, description: string): Promise<void> {
  const { client, server } = subject;
  site.keep(applications(subject, 2));
  site.apply(restoring());
  await interruptRestore(site, subject);
  await site.settled();
  await site.cluster.type('kubectl rollout status deployment/auditor');
  expect(await outcomeOf(site, 'shop-shop-migrate')).toContain('found 1000 orders');
  expect(await runIn(site, 'shop-0', server.describe)).toBe(description);
  await runIn(site, 'shop-0', server.logIn);
  await expect(runIn(site, 'auditor', client.write)).rejects.toThrow();
  expect(await site.asApplication(client.write)).toMatchObject({ status: 0, stdout: '1001\n' });

  // An update of the library runs the Job again, when the bucket has newer backups.
  expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
  await site.cluster.type('kubectl delete job --selector app.kubernetes.io/name=restore --cascade=foreground');
  site.apply(restoring());
  expect(await outcomeOf(site, 'shop-restore')).toMatch(pattern`^succeeded.*${RESTORED_ALREADY}`);
  expect(await runIn(site, 'auditor', client.count)).toBe('1001');
}

export function testDrill(subject: DrillSubject): void {
  test(`${subject.target.descriptor.title} comes back from the bucket`, () =>
    endedAfter(startBucket(), async (bucket) => {
      let description = '';
      await endedAfter(createSite(subject, bucket), async (lost) => void (description = await age(lost, subject)));
      await endedAfter(createSite(subject, bucket), (rebuilt) => recover(rebuilt, subject, description));
    }));
}
