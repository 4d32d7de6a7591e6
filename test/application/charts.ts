import { ApiObject, Chart, Size, Testing } from 'cdk8s';
import { Credentials, DatabaseEngine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { authority } from '../engines/shared/authority';
import { Cluster } from '../nodes/cluster';
import { Pod } from '../nodes/pod';

export const chartFor = ({ namespace }: Pick<Cluster, 'namespace'>): Chart =>
  new Chart(Testing.app(), 'shop', { namespace });

export function addServers(
  chart: Chart,
  name: string,
  engine: DatabaseEngine,
  props: Partial<StatefulDatabaseProps> = {},
): StatefulDatabase {
  const usual = { replicas: 1, storage: Size.gibibytes(1), clients: [] };
  return new StatefulDatabase(chart, name, { ...usual, engine, credentials: Credentials.generated(), ...props });
}

export function addDeployment(chart: Chart, name: string, pod: object): ApiObject {
  const labels = { app: name };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
  return new ApiObject(chart, name, { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
}

/** The Secret that cert-manager would write for `addCertificate`, with the name of a later pooler. */
export function certificateFor({ certificateNames, workload }: StatefulDatabase): { readonly [file: string]: string } {
  const names = [...certificateNames, `${workload.name}-pooler`];
  return authority(names.map((name) => `DNS:${name},DNS:${name}.${workload.metadata.namespace}.svc`).join());
}

/** Waits for the rollout of a Deployment, and returns its pod. */
export async function rolledOut(cluster: Cluster, name: string): Promise<Pod> {
  await cluster.type(`kubectl rollout status deployment/${name}`).catch((error) => {
    throw new Error(`${error.message}\n${cluster.describe()}`);
  });
  // A long reader has such a name too, and no owner.
  const pods = () => cluster.podsNamed(`${name}-`).filter(({ metadata }) => metadata.ownerReferences);
  await cluster.until(`one pod of ${name} is left`, () => pods().length === 1);
  return pods()[0];
}
