/** Programs whose objects grow with one number. They are JavaScript for `run`. */
export const database = (engine = '', props = ''): string => `const db = new StatefulDatabase(chart, 'db', {
  engine: Engine.postgresql({ version: '17', ${engine} }), replicas: 3, storage: Size.gibibytes(10), ${props} });`;

const WORKLOAD = "const set = new StatefulWorkload(chart, 'set', { replicas: 1 });";

export const withFile = (bytes: number, character = 'x'): string => `${WORKLOAD}
  set.addContainer({ image: 'web:1' }).mount('/files', set.addConfigurationFiles('files', { a: '${character}'.repeat(${bytes}) }));
  const files = set.node.findChild('configuration-files');`;

export const withContainer = (props: string): string => `${WORKLOAD} set.addContainer({ image: 'web:1', ${props} });`;

export const ON_SERVER = "metadata.addAnnotation('argocd.argoproj.io/sync-options', 'ServerSideApply=true')";

/** Long labels reach the limit with few workloads. */
export const withApplications = (
  count: number,
): string => `${database()} db.addPooler(); const shop = db.addDatabase('shop');
  for (let i = 0; i < ${count}; i++) {
    const labels = { app: 'api-' + i, ...Object.fromEntries([...'abcde'].map((key) => [(key.repeat(60) + '.').repeat(3) + 'com/' + key, 'x'.repeat(63)])) };
    const containers = [{ name: 'api', image: 'api:1' }];
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
    shop.connect(new ApiObject(chart, 'api' + i, { apiVersion: 'apps/v1', kind: 'Deployment', spec }), { url: 'URL' });
  }`;
