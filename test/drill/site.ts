/** The example with backups in a bucket, a migration and a second application. */
import { ApiObject, Cron } from 'cdk8s';
import { SPREAD, statedOutages } from './outages';
import { DrillSubject } from './subject';
import { Access, Credentials, RestoreOptions } from '../../src';
import { startObjectStore } from '../engines/shared/drill';
import { backupClaim } from '../engines/shared/synthesized';
import { toolImage } from '../engines/shared/tool-images';
import { IDLE } from '../fixture/client';
import { combine, Edit } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { readSecret } from '../fixture/secrets';
import { Cluster } from '../nodes/cluster';

const STORED = { claim: backupClaim(), objectStore: { path: 'bucket/production', secretName: 'store' } };

export const restoring = (options: Partial<RestoreOptions> = {}): Edit => ({
  props: { restore: { ...STORED, ...options } },
});

/** An S3 server in a namespace that no disaster reaches. */
export function startBucket(): Cluster {
  const bucket = new Cluster({ imageOf: (name) => toolImage(name)! });
  startObjectStore(bucket);
  return bucket;
}

export const applications = ({ target, extensions, client }: DrillSubject, passwordVersion?: number): Edit => ({
  declare: (servers, chart) => {
    const [{ image }] = servers.workload.containers;
    servers.require(...statedOutages(target.descriptor.name));
    const name = 'auditor';
    const labels = { app: name };
    const containers = [{ name, image, command: IDLE }];
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
    const auditor = new ApiObject(chart, name, { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
    const shop = servers.addDatabase('shop', { passwordVersion, extensions });
    shop.addRole(name, { access: Access.READ_ONLY, credentials: Credentials.fromSecretName(name) }).connect(auditor);
    const script = `${client.migrate}\necho "found $(${client.count}) orders"`;
    shop.addMigration({ image, command: ['sh', '-ec', script.replaceAll('$', '$$$$')], before: [auditor] });
    return shop;
  },
});

/** A new namespace in place of a cluster. It has only the Secrets that the user keeps elsewhere. */
export function createSite(subject: DrillSubject, bucket: Cluster, more: Edit = {}): Fixture {
  const backup = { ...STORED, schedule: Cron.everyMinute(), keep: 1, verify: { schedule: Cron.daily() } };
  const secrets = { auditor: { password: 'secret' }, store: readSecret(bucket, 'store') };
  const edit = combine(applications(subject), { props: { backup } }, SPREAD, more);
  const site = new Fixture(subject.target, { ...edit, secrets });
  site.cluster.provision('backups', 1024);
  return site;
}
