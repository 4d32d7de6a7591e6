/** The example with backups in a bucket, a migration and a second application. */
import { ApiObject, Cron } from 'cdk8s';
import { STANDALONE } from '../engines/postgresql/variants';
import { Store } from '../continuous/store';
import { BUCKET } from '../engines/shared/stored-backup';
import { SPREAD, statedOutages } from './outages';
import { DrillSubject } from './subject';
import { Access, Backups, Credentials, InitialData } from '../../src';
import { startObjectStore } from '../engines/shared/drill';
import { toolImage } from '../engines/shared/tool-images';
import { IDLE } from '../fixture/client';
import { combine, Edit } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { Cluster } from '../nodes/cluster';

export const RESTORING: Edit = { props: { initialData: InitialData.fromBackups(BUCKET) } };

/** An S3 server in a namespace that no disaster reaches. */
export function startBucket(): Cluster {
  const bucket = new Cluster({ imageOf: (name) => toolImage(name)! });
  startObjectStore(bucket);
  return bucket;
}

export const applications = (
  { target, extensions, client, isStandalone }: DrillSubject,
  passwordVersion?: number,
): Edit => ({
  declare: (servers, chart) => {
    const [{ image }] = servers.workload.containers;
    servers.require(...statedOutages(target.descriptor.name).slice(isStandalone ? 1 : 0));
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
export function createSite(subject: DrillSubject, store: Store): Fixture {
  const backups = Backups.toBucket(BUCKET, { schedule: Cron.everyMinute(), verify: { schedule: Cron.daily() } });
  const edit = combine(applications(subject), { props: { backups } }, subject.isStandalone ? STANDALONE : SPREAD);
  const site = new Fixture(subject.target, { ...edit, secrets: { auditor: { password: 'secret' } } });
  store.connect(site.cluster);
  return site;
}
