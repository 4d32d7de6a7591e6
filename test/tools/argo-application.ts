import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startArgoCd } from './argo-cd';
import { definitionOf } from './tools';
import { yamlOf } from './versions';
import type { Cluster } from '../nodes/cluster';
import { Machine } from '../nodes/machine';

/** Creates CustomResourceDefinitions, and waits until they are served. */
export const define = (cluster: Cluster, ...definitions: readonly object[]): Promise<string> =>
  cluster.type(
    `set -e; kubectl apply --server-side --force-conflicts -f -
  until kubectl wait crd --all --for=condition=Established; do sleep 1; done`,
    yamlOf(definitions),
  );

/**
 * A git repository that the real controllers of Argo CD deploy to a namespace on the nodes, with automated sync,
 * self-healing and pruning. One test at a time can have them.
 */
export class ArgoApplication {
  /** The arguments that name it for kubectl. */
  public readonly object: string;
  private readonly logs = mkdtempSync(join(tmpdir(), 'argo-cd-'));
  private stop?: () => void;

  /** @param folder with manifests or a chart */
  constructor(
    private readonly cluster: Cluster,
    private readonly folder: string,
  ) {
    this.object = `application.argoproj.io ${cluster.namespace} -n argocd`;
  }

  /** Commits the folder, and starts the controllers. */
  public async start(): Promise<void> {
    const { cluster } = this;
    await this.commit();
    const machine = Machine.start();
    await define(
      cluster,
      ...['Application', 'AppProject', 'ApplicationSet'].map((kind) =>
        definitionOf('argoproj.io/v1alpha1', kind, kind === 'ApplicationSet'),
      ),
    );
    const bench = { type: cluster.type.bind(cluster), kubeconfig: machine.kubeconfig };
    this.stop = await startArgoCd(bench, join(this.logs, 'run'), join(machine.programs, 'in-cluster'));
    await cluster.type(
      'kubectl apply -f -',
      yamlOf([
        {
          apiVersion: 'argoproj.io/v1alpha1',
          kind: 'Application',
          metadata: { name: cluster.namespace, namespace: 'argocd' },
          spec: {
            project: 'default',
            source: { repoURL: `file://${this.folder}`, path: '.', targetRevision: 'main' },
            destination: { server: 'https://kubernetes.default.svc', namespace: cluster.namespace },
            syncPolicy: { automated: { prune: true, selfHeal: true } },
          },
        },
      ]),
    );
  }

  /** Commits the folder, and tells Argo CD as a webhook does. */
  public async commit(): Promise<void> {
    await this.cluster.type(`set -e; cd ${this.folder}; git init -q -b main 2> /dev/null; git add --all
      git -c user.name=test -c user.email=test@example.invalid commit -q --allow-empty -m change`);
    if (this.stop)
      await this.cluster.type(`kubectl annotate --overwrite ${this.object} argocd.argoproj.io/refresh=normal`);
  }

  /** Waits until automated sync is on, and has applied the last commit. */
  public async synced(): Promise<void> {
    const fields = '{.status.sync.status} {.status.sync.revision} {.spec.syncPolicy.automated.prune}{.operation}';
    await this.reaches(fields, `Synced $(git -C ${this.folder} rev-parse HEAD) true`);
  }

  public async healthy(): Promise<void> {
    await this.reaches('{.status.health.status}', 'Healthy');
  }

  public async end(): Promise<void> {
    this.stop?.();
    rmSync(this.logs, { recursive: true, force: true, maxRetries: 3 });
    if (this.stop) await this.cluster.type(`kubectl delete ${this.object} --ignore-not-found`);
  }

  private async reaches(fields: string, values: string): Promise<void> {
    await this.cluster
      .type(`until [ "$(kubectl get ${this.object} -o 'jsonpath=${fields}')" = "${values}" ]; do
      sleep 2; done`)
      .catch(async (error) => {
        const status = await this.cluster.type(`kubectl get ${this.object} -o jsonpath={.status}`);
        throw new Error(`${error.message}\n${status}\n${this.cluster.describe()}`);
      });
  }
}
