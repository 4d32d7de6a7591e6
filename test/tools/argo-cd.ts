import type { ChildProcess } from 'node:child_process';
import { mkdirSync, openSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { type Manifest, yamlOf } from './versions';
import type { Bench } from '../cluster-bench/bench';
import { freePorts } from '../cluster-bench/control-plane';
import { spawnTied } from '../nodes/processes';

const inArgoCd = (kind: string, name: string, fields: Manifest): Manifest => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'argocd', labels: { 'app.kubernetes.io/part-of': 'argocd' } },
  ...fields,
});

const CONFIGURATION: readonly Manifest[] = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'argocd' } },
  inArgoCd('ConfigMap', 'argocd-cm', {}),
  inArgoCd('Secret', 'argocd-secret', { stringData: { 'server.secretkey': 'test' } }),
  inArgoCd('AppProject', 'default', {
    apiVersion: 'argoproj.io/v1alpha1',
    spec: {
      sourceRepos: ['*'],
      destinations: [{ server: '*', namespace: '*' }],
      clusterResourceWhitelist: [{ group: '*', kind: '*' }],
    },
  }),
];

/**
 * Starts the repository server, the application controller and the ApplicationSet controller of Argo CD. They are all in
 * the program `argocd`. Argo CD's definitions must exist.
 *
 * @param folder for logs and clones
 * @param network the command that runs a program in the closed network of the nodes. Default: this process has only loopback
 * @returns the function that ends them
 */
export async function startArgoCd(
  bench: Pick<Bench, 'type' | 'kubeconfig'>,
  folder: string,
  network?: string,
): Promise<() => void> {
  if (
    network === undefined &&
    Object.values(networkInterfaces())
      .flat()
      .some((address) => !address!.internal)
  ) {
    throw new Error(
      'Argo CD would serve its metrics to the network. Run `npm run suite -- gitops`, which has only loopback.',
    );
  }
  await bench.type('kubectl apply -f -', yamlOf(CONFIGURATION));
  // The first answer takes long, and the controller gives up on it.
  await bench.type('kubectl get --raw /openapi/v2 > /dev/null');
  mkdirSync(folder);
  const env = {
    PATH: process.env.PATH,
    HOME: folder,
    TMPDIR: folder,
    KUBECONFIG: bench.kubeconfig,
    // https://kubernetes.default.svc stands for the cluster of KUBECONFIG.
    ARGOCD_FAKE_IN_CLUSTER: 'true',
    ARGOCD_GPG_ENABLED: 'false',
    ARGOCD_TLS_DATA_PATH: folder,
    ARGOCD_SSH_DATA_PATH: folder,
    ARGOCD_PLUGINSOCKFILEPATH: folder,
  };
  const start = (name: string, command: string): ChildProcess => {
    const log = openSync(join(folder, `${name}.log`), 'w');
    return spawnTied([...(network ? [network] : []), ...command.split(' ')], {
      env: { ...env, ARGOCD_BINARY_NAME: `argocd-${name}` },
      cwd: folder,
      stdio: ['ignore', log, log],
    });
  };
  const [redis, repositories, metrics, webhook, open] = await freePorts(5);
  const local = (port: number): string => `127.0.0.1:${port}`;
  const processes = [
    start('redis', `redis-server --bind 127.0.0.1 --port ${redis}`),
    start(
      'repo-server',
      `argocd --redis ${local(redis)} --address 127.0.0.1 --port ${repositories} ` +
        `--metrics-address 127.0.0.1 --metrics-port ${metrics}`,
    ),
  ];
  await bench.type(`until (: < /dev/tcp/127.0.0.1/${repositories}) 2> /dev/null; do sleep 0.5; done`);
  processes.push(
    // Its metrics listen on all addresses, which no option changes.
    start(
      'application-controller',
      `argocd --namespace argocd --redis ${local(redis)} --repo-server ${local(repositories)} --metrics-port ${open}`,
    ),
    start(
      'applicationset-controller',
      `argocd --namespace argocd --argocd-repo-server ${local(repositories)} ` +
        `--metrics-addr 0 --probe-addr 0 --webhook-addr ${local(webhook)}`,
    ),
  );
  return () => processes.forEach((each) => each.kill('SIGKILL'));
}
