/** Goal: the production example stays within its requests while no client uses it. Prints the figures of its page. */
import { createSite, deploy, EXAMPLE } from './production';
import { bytesIn } from '../../src/manifest/quantity';
import { Store } from '../continuous/store';
import { untilLogged } from '../engines/postgresql/waits';
import { ETCD } from '../engines/etcd/target';
import { endedAfter } from '../engines/shared/drill';
import { withDatabase } from '../engines/shared/steps';
import type { Fixture } from '../fixture/fixture';
import { pause } from '../nodes/processes';

const SETTLING_SECONDS = 60;
const MEASURED_SECONDS = 180;

/** The kubelet's statistics of a pod, from which `kubectl top` also takes its figures. */
function statisticsOf({ cluster }: Fixture, name: string) {
  const path = `/api/v1/nodes/${cluster.pod(name).spec.nodeName}/proxy/stats/summary?only_cpu_and_memory=true`;
  const { pods } = JSON.parse(cluster.kubectl(['get', '--raw', path]));
  const { cpu, memory } = pods.find(
    ({ podRef }: any) => podRef.name === name && podRef.namespace === cluster.namespace,
  );
  return { time: Date.parse(cpu.time), nanoseconds: cpu.usageCoreNanoSeconds, bytes: memory.workingSetBytes };
}

/** @returns the number of containers of each pod that runs */
async function measure(site: Fixture): Promise<number[]> {
  await pause(SETTLING_SECONDS);
  const pods = site.cluster.podsNamed(`${site.name}-`).filter(({ status }) => status.phase === 'Running');
  const before = pods.map(({ name }) => statisticsOf(site, name));
  await pause(MEASURED_SECONDS);
  pods.forEach(({ name, spec, metadata }, index) => {
    const { time, nanoseconds, bytes } = statisticsOf(site, name);
    const millicores = (nanoseconds - before[index].nanoseconds) / (time - before[index].time) / 1000;
    const role = metadata.labels['cdk8s-stateful/role'] ?? 'no server';
    process.stdout.write(
      `At rest: ${name} (${role}): ${Math.round(millicores)}m, ${Math.round(bytes / 2 ** 20)} MiB\n`,
    );
    const requested = spec.containers.reduce(
      (sum: number, { resources }: any) => sum + bytesIn(resources.requests.memory),
      0,
    );
    expect(bytes).toBeLessThan(requested);
  });
  return pods.map(({ spec }) => spec.containers.length);
}

test('at rest, each pod uses less memory than it requests', () =>
  endedAfter(createSite(), async (site) => {
    new Store(site.cluster);
    await deploy(site, EXAMPLE);
    await untilLogged(site, 'orders-', 'postgresql', /expire command end: completed/);
    expect(await measure(site)).toHaveLength(4);
  }));

test('a certificate costs one container, in a database that had no Deployment', () =>
  withDatabase(ETCD, { props: { replicas: 1 } }, async (database) => {
    // The pod of the server has two.
    expect((await measure(database)).sort()).toEqual([1, 2]);
  }));
