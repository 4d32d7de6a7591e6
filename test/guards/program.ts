/** A workload of three members that start in parallel, with guards. */
import { Chart, Size, Testing } from 'cdk8s';
import { PodManagementPolicy } from 'cdk8s-plus-28';
import {
  AntiAffinity,
  Engine,
  GuardPolicies,
  Guards,
  StatefulDatabase,
  StatefulDatabaseProps,
  StatefulWorkload,
  StatefulWorkloadProps,
} from '../../src';

export const BOTH: Guards = { order: true, deletionProtection: true, installedPolicies: true };

/** The objects of the application's chart, which has no policies. */
export function guarded(namespace: string | undefined, props: StatefulWorkloadProps = {}, claim = 'data'): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  addGuarded(chart, props, claim);
  return Testing.synth(chart);
}

/** The objects of the platform's chart. */
export function sharedPolicies(): any[] {
  const chart = new Chart(Testing.app(), 'platform');
  new GuardPolicies(chart, 'guards');
  return Testing.synth(chart);
}

/** The one policy and binding that release 1.7.0 lacks. */
export const budgetPolicy = (): any[] => sharedPolicies().filter(({ metadata }) => metadata.name.endsWith('-budget'));

export function addGuarded(chart: Chart, props: StatefulWorkloadProps = {}, claim = 'data'): void {
  const workload = new StatefulWorkload(chart, 'db', {
    replicas: 3,
    podManagementPolicy: PodManagementPolicy.PARALLEL,
    antiAffinity: AntiAffinity.NONE,
    securityContext: { user: 1000, fsGroup: 1000 },
    guards: BOTH,
    ...props,
  });
  const server = workload.addContainer({ name: 'server', image: 'example.com/server:1', portNumber: 7000 });
  server.mount('/data', workload.addClaim(claim, { storage: Size.gibibytes(1) }));
}

export const textOf = (objects: readonly object[]): string =>
  objects.map((object) => `---\n${JSON.stringify(object)}`).join('\n');

export const namespaceObject = (name: string): object => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

/** A database with all its defaults. Its pods may share a node. */
export function database(namespace: string, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  new StatefulDatabase(chart, 'db', {
    engine: Engine.etcd({ version: '3.7.1' }),
    replicas: 3,
    storage: Size.gibibytes(1),
    clients: [],
    antiAffinity: AntiAffinity.NONE,
    ...props,
  });
  return Testing.synth(chart);
}
