/** Goal: Prometheus accepts the alerts of a workload, and each fires for its fault and for no other. */
import { Chart, Size, Testing } from 'cdk8s';
import { Backups, Bucket, StatefulWorkload } from '../../src';
import { expectFiring, type Series } from '../engines/shared/promtool';

const search = new StatefulWorkload(new Chart(Testing.app(), 'shop', { namespace: 'shop' }), 'search', {
  metadata: { name: 'search' },
  replicas: 1,
  securityContext: { user: 1000, group: 1000, fsGroup: 1000 },
  backups: Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-west-1', secretName: 'store' }), {
    immutablePaths: ['/data'],
  }),
});
search
  .addContainer({ image: 'example.com/search:1.0' })
  .mount('/data', search.addClaim('data', { storage: Size.gibibytes(1) }));
const RULES = { groups: search.addAlerts().toJson().spec.groups };

const MINUTES = 3 * 60;
const SET = '{namespace="shop", statefulset="search"}';
const BACKUP = '{namespace="shop", cronjob="search-backup"}';
const SUCCESS = `kube_cronjob_status_last_successful_time${BACKUP}`;
const OF_CRON_JOB: Series = {
  [`kube_cronjob_created${BACKUP}`]: 1,
  [`kube_cronjob_status_last_schedule_time${BACKUP}`]: 60,
  [SUCCESS]: 120,
};
const SOUND: Series = {
  [`kube_statefulset_replicas${SET}`]: 1,
  [`kube_statefulset_status_replicas_ready${SET}`]: 1,
  ...OF_CRON_JOB,
};

test.each<[string, Series, string[]]>([
  ['nothing is wrong', {}, []],
  ['the last backup has failed', { [SUCCESS]: 10 }, ['DatabaseBackupMissing']],
  ['no backup has ever succeeded', { [SUCCESS]: undefined }, ['DatabaseBackupMissing']],
  [
    'the CronJob is deleted',
    Object.fromEntries(Object.keys(OF_CRON_JOB).map((name) => [name, undefined])),
    ['DatabaseBackupMissing'],
  ],
  [
    'the pod is not ready',
    { [`kube_statefulset_status_replicas_ready${SET}`]: 0 },
    ['DatabaseMajorityNotReady', 'DatabaseServerNotReady'],
  ],
])('%s', (_, fault, firing) => expectFiring(RULES, { ...SOUND, ...fault }, firing, MINUTES));
