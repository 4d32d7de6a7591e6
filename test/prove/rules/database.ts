/** A database with all of its pods, and a way to type the advice of a finding into its program. */
import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { diagnosticsOf } from './sound';
import { AntiAffinity, Backups, Engine, InitialData, StatefulDatabase, type StatefulDatabaseProps } from '../../../src';
import type { Diagnostic } from '../../../src/manifest/diagnostic';

export type Props = Partial<StatefulDatabaseProps>;

export interface Shop {
  readonly props?: Props;
  /** Properties that need the chart, as TypeScript. */
  readonly typed?: string;
  /** The same for the container of the application. */
  readonly container?: string;
  readonly poolerImage?: string;
  readonly edit?: (database: StatefulDatabase, api: kplus.Deployment) => void;
}

export function evaluate(properties: string, chart?: Chart): any {
  const scope = { chart, AntiAffinity, Size, ...kplus };
  return new Function(...Object.keys(scope), `return { ${properties} };`)(...Object.values(scope));
}

export const yamlOf = (objects: readonly object[]): string =>
  objects.map((each) => `---\n${JSON.stringify(each)}\n`).join('');

export function shop({ props, typed = '', container = '', poolerImage, edit }: Shop = {}): string {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const api = new kplus.Deployment(chart, 'api', {
    metadata: { name: 'api' },
    containers: [{ image: 'shop:42', ...evaluate(container, chart) }],
  });
  const claim = kplus.PersistentVolumeClaim.fromClaimName(chart, 'backups', 'backups');
  const database = new StatefulDatabase(chart, 'db', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 3,
    storage: Size.gibibytes(10),
    backups: Backups.toClaim(claim),
    initialData: InitialData.fromBackupsInClaim(claim, { file: 'db-20260102T030000Z.sql.gz' }),
    ...props,
    ...evaluate(typed, chart),
  });
  const orders = database.addDatabase('orders');
  orders.connect(api, { url: 'DATABASE_URL' });
  orders.addMigration({ image: 'shop:42', args: ['migrate'], before: [api] });
  database.addPooler({ image: poolerImage });
  edit?.(database, api);
  return yamlOf(Testing.synth(chart));
}

export const findingsBy = (rule: string, text: string): Diagnostic[] =>
  diagnosticsOf(text).filter((each) => each.rule === rule);

/** The properties that the findings tell the user to write. */
export const advisedBy = (findings: readonly Diagnostic[]): string =>
  findings.flatMap(({ advice = '' }) => /write (.*) in the StatefulDatabase/.exec(advice)?.[1] ?? []).join(', ');

/** The workloads that the findings name, without the checksums of Jobs. */
export function workloadsIn(findings: readonly Diagnostic[]): string[] {
  const names = findings.flatMap(({ message }) => message.match(/(?<=(?:StatefulSet|Deployment|Job) )[\w-]+/g) ?? []);
  return [...new Set(names.map((name) => name.replace(/-[\da-f]{8}$/, '')))].sort();
}

export const HELPERS = [
  'db-accounts',
  'db-backup',
  'db-bind',
  'db-orders-migrate',
  'db-pooler',
  'db-record',
  'db-restore',
];

export const policy = (name: string, spec: object): string =>
  yamlOf([
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name, namespace: 'shop' },
      spec: { podSelector: {}, ...spec },
    },
  ]);

export const namespace = (metadata: object): string =>
  yamlOf([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', ...metadata } }]);

/** A Deployment that names a host, and that no construct has connected. */
export function reports(host: string, inNamespace = 'shop'): string {
  const labels = { app: 'reports' };
  const containers = [{ name: 'reports', image: 'reports:1', env: [{ name: 'PGHOST', value: host }] }];
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
  return yamlOf([
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'reports', namespace: inNamespace }, spec },
  ]);
}
