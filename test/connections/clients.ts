/** A database with applications, and what their manifests say about each other. */
import { ApiObject, Chart, Size, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';

export const orders = (chart: Construct, props: Partial<StatefulDatabaseProps> = {}): StatefulDatabase =>
  new StatefulDatabase(chart, 'orders', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.generated(),
    clients: [],
    ...props,
  });

export const template = (name: string, env?: any[], image = `${name}:1`) => ({
  metadata: { labels: { app: name } },
  spec: { containers: [{ name, image, env }] },
});

export const deployment = (chart: Construct, name = 'api', env?: any[], image?: string): ApiObject =>
  new ApiObject(chart, name, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: { app: name } }, template: template(name, env, image) },
  });

const podOf = (object: any): any =>
  object.kind === 'Pod' ? object : (object.spec?.jobTemplate ?? object).spec?.template;

export const podSpecOf = (object: any): any => podOf(object).spec;

/** The workload whose name begins like this. */
export const named = (objects: any[], name: string): any =>
  objects.find((each) => podOf(each) && each.metadata.name.startsWith(name));

/** The variables of the last init container that has any, or else of the first container. A reference is written as NAME/KEY. */
export function variablesOf(object: any): { [name: string]: string } {
  const { initContainers = [], containers } = podSpecOf(object);
  return Object.fromEntries(
    (initContainers.findLast(({ env }: any) => env) ?? containers[0]).env.map(({ name, value, valueFrom }: any) => {
      const reference = valueFrom?.secretKeyRef ?? valueFrom?.configMapKeyRef;
      return [name, reference ? `${reference.name}/${reference.key}` : value];
    }),
  );
}

/** The workloads that a NetworkPolicy lets in at the port of PostgreSQL, without the servers. */
export function admitted(objects: any[], policyName = 'orders'): string[] {
  const policy = objects.find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === policyName);
  const peers = policy.spec.ingress
    .filter(({ ports }: any) => ports?.some(({ port }: any) => port === 5432))
    .flatMap(({ from }: any) => from);
  return objects
    .filter(podOf)
    .filter((object) => {
      const { name, namespace } = object.metadata;
      const labels = {
        ...podOf(object).metadata?.labels,
        ...(object.kind === 'Job' && { 'batch.kubernetes.io/job-name': name }),
      };
      return peers.some(
        ({ podSelector, namespaceSelector }: any) =>
          (namespaceSelector?.matchLabels['kubernetes.io/metadata.name'] ?? policy.metadata.namespace) === namespace &&
          Object.entries(podSelector.matchLabels).every(([key, value]) => labels[key] === value),
      );
    })
    .map(({ metadata }) => metadata.name)
    .sort();
}

/** The warnings of a program and its synthesis, in one text. */
export function warningsOf(program: (chart: Chart) => unknown): string {
  const spy = jest.spyOn(process, 'emitWarning').mockImplementation();
  try {
    manifestsOf(program);
    return spy.mock.calls.map(([message]) => message).join('\n');
  } finally {
    spy.mockRestore();
  }
}

export function manifestsOf(program: (chart: Chart) => unknown): any[] {
  const chart = Testing.chart();
  program(chart);
  return Testing.synth(chart);
}
