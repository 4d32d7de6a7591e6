/** A workload of three members that start in parallel, with guards. */
import { Chart, Size, Testing } from 'cdk8s';
import { PodManagementPolicy } from 'cdk8s-plus-28';
import { AntiAffinity, Guards, StatefulWorkload, StatefulWorkloadProps } from '../../src';

export const BOTH: Guards = { order: true, deletionProtection: true };

export function guarded(namespace: string | undefined, props: StatefulWorkloadProps = {}): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  const workload = new StatefulWorkload(chart, 'db', {
    replicas: 3,
    podManagementPolicy: PodManagementPolicy.PARALLEL,
    antiAffinity: AntiAffinity.NONE,
    guards: BOTH,
    ...props,
  });
  const server = workload.addContainer({ name: 'server', image: 'example.com/server:1', portNumber: 7000 });
  server.mount('/data', workload.addClaim('data', { storage: Size.gibibytes(1) }));
  return Testing.synth(chart);
}

export const textOf = (objects: readonly object[]): string =>
  objects.map((object) => `---\n${JSON.stringify(object)}`).join('\n');

export const namespaceObject = (name: string): object => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
