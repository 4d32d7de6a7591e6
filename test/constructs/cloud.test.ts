/** Goal: all pods of a database fit a cloud: its identities, its policies for labels, and its autoscalers. */
import { Cron, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { refusals } from './support';
import { Engine, StatefulDatabaseProps, Backups, Bucket, InitialData, S3BucketOptions } from '../../src';
import { deployment, orders } from '../connections/clients';

type Props = Partial<StatefulDatabaseProps>;

const LABELS = { 'azure.workload.identity/use': 'true' };

/** The objects of the database, without the application. */
function synthesize(props: Props = {}, store: Partial<S3BucketOptions> = { secretName: 'store' }): any[] {
  const chart = Testing.chart();
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', ...store });
  const database = orders(chart, {
    engine: Engine.postgresql({ version: '17', standalone: true }),
    replicas: 1,
    labels: LABELS,
    defaultDeny: true,
    backups: Backups.toBucket(bucket, { verify: { schedule: Cron.daily() } }),
    initialData: InitialData.fromBackups(bucket),
    ...props,
  });
  const api = deployment(chart);
  const shop = database.addDatabase('shop');
  shop.connect(api);
  shop.migrate(api, { args: ['migrate'] });
  database.addPooler();
  return Testing.synth(chart).filter(({ metadata }) => metadata.name !== api.name);
}

const workloadSpec = ({ spec }: any): any => spec?.jobTemplate?.spec ?? spec;

/** The roles of the workloads whose spec passes the check. */
function rolesWith(objects: any[], check: (spec: any) => unknown): string[] {
  const specs = objects.map(workloadSpec).filter((spec) => spec?.template && check(spec));
  return specs.map(({ template }) => template.metadata.labels['app.kubernetes.io/name']).sort();
}

const TRANSFERS = ['backup', 'restore', 'verify'];
const isProtected = ({ template }: any): boolean =>
  template.metadata.annotations?.['karpenter.sh/do-not-disrupt'] === 'true' &&
  template.metadata.annotations?.['cluster-autoscaler.kubernetes.io/safe-to-evict'] === 'false';
const lacksLabel = ({ template }: any): boolean => template.metadata.labels['azure.workload.identity/use'] !== 'true';

function reachingAgent(objects: any[]): string[] {
  const toAgent = ({ to = [], ports }: any): boolean =>
    to.some(({ ipBlock }: any) => ipBlock?.cidr === '169.254.170.23/32') && ports[0].port === 80;
  const policies = objects.filter(({ kind, spec }) => kind === 'NetworkPolicy' && spec.egress?.some(toAgent));
  return policies.map(({ spec }) => spec.podSelector.matchLabels['app.kubernetes.io/name']).sort();
}

test('all pods have the labels', () => {
  expect(rolesWith(synthesize(), lacksLabel)).toEqual([]);
});

test('a label does not replace those that tell a backup from a server', () => {
  const objects = synthesize({ labels: { 'app.kubernetes.io/part-of': 'shop' } });
  const isOwn = ({ template }: any) => template.metadata.labels['app.kubernetes.io/part-of'] === 'orders';
  expect(rolesWith(objects, isOwn)).toEqual(expect.arrayContaining(TRANSFERS));
});

test('autoscalers leave working Jobs alone, and an eviction uses up no attempt where the API allows that', () => {
  const objects = synthesize();
  expect(rolesWith(objects, isProtected)).toEqual([...TRANSFERS, 'migration'].sort());
  const withPolicy = rolesWith(objects, ({ podFailurePolicy }) => podFailurePolicy?.rules[0].action === 'Ignore');
  expect(withPolicy).toEqual(['migration', 'restore', 'verify']);
  expect(withPolicy).toEqual(rolesWith(objects, ({ template }) => template.spec.restartPolicy === 'Never'));
  for (const version of ['1.28', '1.34']) expect(refusals(version, objects)).toEqual([]);
});

test('only the pods that use the store get its ServiceAccount, and the way to the identity agent', () => {
  const objects = synthesize({}, { serviceAccountName: 'bucket' });
  expect(rolesWith(objects, ({ template }) => template.spec.serviceAccountName === 'bucket')).toEqual(TRANSFERS);
  expect(reachingAgent(objects)).toEqual(TRANSFERS);
  expect(JSON.stringify(objects.filter(({ kind }) => kind === 'RoleBinding'))).not.toContain('bucket');
  expect(refusals('1.34', objects)).toEqual([]);
  expect(reachingAgent(synthesize())).toEqual([]);
  expect(() => synthesize({}, { serviceAccountName: 'My Bucket' })).toThrow('serviceAccountName of the bucket');
});

test('the ServiceAccount of the database opens the agent too', () => {
  const serviceAccount = kplus.ServiceAccount.fromServiceAccountName(Testing.chart(), 'account', 'database');
  expect(reachingAgent(synthesize({ serviceAccount }, {}))).toEqual(TRANSFERS);
});
