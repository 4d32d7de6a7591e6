/** A cluster of kind, which pulls the images for which all other suites have stand-ins. */
import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Cluster } from '../nodes/cluster';

const CLUSTER = `cdk8s-stateful-${process.pid}`;
/** One worker and zone for each server, as the anti-affinity and the spread ask. */
const NODES = {
  kind: 'Cluster',
  apiVersion: 'kind.x-k8s.io/v1alpha4',
  nodes: [
    { role: 'control-plane' },
    ...['a', 'b', 'c'].map((zone) => ({ role: 'worker', labels: { 'topology.kubernetes.io/zone': zone } })),
  ],
};

export const kind = (args: readonly string[], input?: object) =>
  execFileSync('kind', [...args, '--name', CLUSTER], { env: process.env, input: input && JSON.stringify(input) });

export const bash = (script: string, input?: string): string =>
  execFileSync('bash', ['-eo', 'pipefail', '-c', script], { input, encoding: 'utf8', maxBuffer: 2 ** 28 }).trim();

/** Creates the cluster for the tests of a file. */
export function useKind(): void {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-kind-'));
  // A file of its own keeps the commands away from the developer's clusters.
  process.env.KUBECONFIG = join(folder, 'kubeconfig');
  beforeAll(() => {
    kind(['create', 'cluster', '--config', '-', '--wait', '5m'], NODES);
  });
  afterAll(() => {
    kind(['delete', 'cluster']);
    rmSync(folder, { recursive: true });
  });
}

const imageOf = (name: string): never => {
  throw new Error(`kind pulls ${name} itself`);
};

export const newNamespace = (): Cluster => new Cluster({ imageOf });
