import { Size } from 'cdk8s';
import { quantityOf } from '../../manifest/quantity';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { Container, Pod } from '../render/workloads';

/** `helper` runs beside the servers, and is mostly idle. `job` works on the data until it ends. */
export type Work = 'helper' | 'job';

const REQUESTS = { helper: { cpu: '10m', memory: '64Mi' }, job: { cpu: '100m', memory: '128Mi' } };
const HELPER_LIMITS = { cpu: '500m', memory: '256Mi' };

/**
 * Without a request, a server gets almost no CPU on a busy node, and is the first to be killed. There is no default
 * limit, because any would kill or throttle some databases.
 */
export function serverResources(props: StatefulDatabaseProps): kplus.ContainerResources {
  const { engine, resources } = props;
  return {
    ...resources,
    cpu: resources?.cpu ?? { request: kplus.Cpu.millis(100) },
    memory: resources?.memory ?? { request: Size.mebibytes(profileOf(engine).server.memory) },
  };
}

/**
 * Gives a container requests, and each kind of limit that the server has. A ResourceQuota refuses a pod in which one
 * container lacks a value that it counts.
 */
export function completeResources(container: Container, servers: Pod, work: Work): void {
  const serverLimits = servers.spec.containers[0].resources?.limits ?? {};
  const requests = { ...container.resources?.requests };
  const limits = { ...container.resources?.limits };
  for (const resource of ['cpu', 'memory'] as const) {
    // The API server takes a limit for the request, too.
    if (limits[resource] !== undefined) continue;
    requests[resource] ??= REQUESTS[work][resource];
    if (serverLimits[resource] === undefined) continue;
    const limit = work === 'job' ? serverLimits[resource] : HELPER_LIMITS[resource];
    limits[resource] = larger(limit, requests[resource]);
  }
  container.resources = { ...container.resources, limits: unlessEmpty(limits), requests: unlessEmpty(requests) };
}

const larger = (first: string, second: string): string =>
  quantityOf(first).nanos < quantityOf(second).nanos ? second : first;

const unlessEmpty = <T extends object>(value: T): T | undefined => (Object.keys(value).length > 0 ? value : undefined);
