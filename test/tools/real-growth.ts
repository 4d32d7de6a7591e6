/** Grows the claims of a synthesized database with one merge under the real Argo CD, removes a server, and lets them grow by themselves. */
import { join } from 'node:path';
import { Size, Testing } from 'cdk8s';
import type { Tools } from './tools';
import { type Manifest, application, inNamespace, merged, yamlOf } from './versions';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';

const NAME = 'growth';

function database(props: Partial<StatefulDatabaseProps>): Manifest[] {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17' });
  new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 2,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'passwords' },
    stringData: { 'password': 'a', 'replication-password': 'b' },
  };
  return inNamespace(NAME, [secret, ...Testing.synth(chart)]);
}

export async function growClaims(tools: Tools): Promise<void> {
  const app = merged(application(NAME, join(tools.folder, NAME)), {
    spec: { syncPolicy: { automated: { prune: true, selfHeal: true } } },
  });
  const merge = async (props: Partial<StatefulDatabaseProps>): Promise<void> => {
    const commit = await tools.commit(NAME, database(props));
    await tools.bench.apply(yamlOf([app]));
    await tools.type(
      `kubectl annotate --overwrite application ${app.metadata.name} -n argocd argocd.argoproj.io/refresh=normal`,
    );
    await tools.until(
      app,
      (live) =>
        live?.status?.sync?.revision === commit &&
        live.status.sync.status === 'Synced' &&
        live.status.health.status === 'Healthy',
    );
  };
  const get = (kind: string, field: string): Promise<string> =>
    tools.type(`kubectl -n ${NAME} get ${kind} -o jsonpath='{.items[*].${field}}'`);
  await tools.createNamespace(NAME);
  await merge({});
  const [pods, claims] = [await get('pods', 'metadata.uid'), await get('pvc', 'metadata.uid')];

  const grown = { storage: Size.gibibytes(2), initialStorage: Size.gibibytes(1) };
  await merge(grown);
  expect(await get('pvc', 'spec.resources.requests.storage')).toBe('2Gi 2Gi');
  expect(await get('pods', 'metadata.uid')).toBe(pods);

  await merge({ ...grown, replicas: 1 });
  expect(await get('pvc', 'metadata.deletionTimestamp')).toBe('');
  expect(await get('pvc', 'metadata.uid')).toBe(claims);

  await merge({ ...grown, replicas: 3 });
  expect(await get('pvc', 'spec.resources.requests.storage')).toBe('2Gi 2Gi 2Gi');

  const growing = { ...grown, replicas: 3, maxStorage: Size.gibibytes(16) };
  await merge(growing);
  // No sidecar runs here, so this is its request.
  const request =
    '{"metadata": {"annotations": {"cdk8s-stateful/growth-checked": "now"}}, "spec": {"resources": {"requests": {"storage": "4Gi"}}}}';
  await tools.type(
    `kubectl -n ${NAME} patch pvc data-db-0 --type=merge --field-manager=grow-volumes --patch='${request}'`,
  );
  await merge({ ...growing, maxStorage: Size.gibibytes(32) });
  expect(await get('pvc', 'spec.resources.requests.storage')).toBe('4Gi 2Gi 2Gi');
  expect(await get('pvc', 'metadata.deletionTimestamp')).toBe('');
}
