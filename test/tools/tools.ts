import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import { startArgoCd } from './argo-cd';
import { type Call, definition } from './trials';
import { type Manifest, merged, yamlOf } from './versions';
import type { Applier } from '../../src/manifest/applier';
import { Bench } from '../cluster-bench/bench';
import { installed } from '../engines/shared/servers';
import { pause } from '../nodes/processes';

/** Seconds until a wait or a command fails. */
const TIMEOUT = 150;

/** Without a schema, the API server stores what it gets. */
export function definitionOf(apiVersion: string, kind: string, hasStatus: boolean): Manifest {
  const [group, name] = apiVersion.split('/');
  const plain = definition(group, kind);
  const versions = [{ ...plain.spec.versions[0], name, ...(hasStatus && { subresources: { status: {} } }) }];
  return merged(plain, { spec: { versions } });
}

const SETUP: readonly Manifest[] = [
  definitionOf('argoproj.io/v1alpha1', 'Application', false),
  definitionOf('argoproj.io/v1alpha1', 'AppProject', false),
  definitionOf('argoproj.io/v1alpha1', 'ApplicationSet', true),
  definitionOf('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', true),
  definitionOf('helm.toolkit.fluxcd.io/v2', 'HelmRelease', true),
  { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 'immediate' }, provisioner: 'disks.test' },
];

/** The path of the objects of this kind and namespace in the API. */
export function collectionOf({ apiVersion, kind, metadata: { namespace } }: Manifest): string {
  const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  return `${group}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${kind.toLowerCase()}s`;
}

/** A control plane with the real Argo CD, Helm and helmfile, and with the library that Flux applies with. */
export class Tools {
  public static async start(startBench: () => Promise<Bench> = () => Bench.start()): Promise<Tools> {
    const ssa = join(installed('flux-ssa'), 'flux-ssa');
    const tools = new Tools(await startBench(), mkdtempSync(join(tmpdir(), 'tools-')), ssa);
    try {
      await tools.type('kubectl apply -f - && kubectl wait crd --all --for=condition=Established', yamlOf(SETUP));
      tools.endArgoCd = await startArgoCd(tools.bench, join(tools.folder, 'argo-cd'));
      return tools;
    } catch (error) {
      await tools.end();
      throw error;
    }
  }

  private endArgoCd?: () => void;

  private constructor(
    public readonly bench: Bench,
    public readonly folder: string,
    private readonly ssa: string,
  ) {}

  public async end(): Promise<void> {
    this.endArgoCd?.();
    await this.bench.end();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  public async type(commands: string, input = ''): Promise<string> {
    return this.bench.type(`set -e\n${commands}`, input, TIMEOUT);
  }

  public async createNamespace(name: string): Promise<void> {
    await this.bench.api.create('/api/v1/namespaces', { metadata: { name } });
  }

  /** The object in the cluster. */
  public async live(object: Manifest): Promise<Manifest | undefined> {
    return (await this.bench.api.get(`${collectionOf(object)}?fieldSelector=metadata.name=${object.metadata.name}`))
      .items[0];
  }

  /** Waits until the object in the cluster, or its absence, meets the condition. */
  public async until(object: Manifest, isMet: (live: Manifest | undefined) => boolean): Promise<void> {
    for (const end = Date.now() + TIMEOUT * 1000; ; await pause(1)) {
      const live = await this.live(object);
      if (isMet(live)) return;
      if (Date.now() > end) throw new Error(`waited in vain for ${isMet}: ${JSON.stringify(live?.status ?? live)}`);
    }
  }

  /** Commits the objects to the git repository `name` in the folder, and returns the commit. */
  public async commit(name: string, objects: readonly Manifest[]): Promise<string> {
    this.write(`${name}/objects.yaml`, yamlOf(objects));
    const output = await this.type(`cd ${join(this.folder, name)}; git init -q -b main 2> /dev/null; git add .
      git -c user.name=test -c user.email=test@example.invalid commit -q --allow-empty -m change; git rev-parse HEAD`);
    return output.trim();
  }

  /** Waits until Argo CD has tried to sync this commit. */
  public async synced(application: Manifest, commit: string): Promise<void> {
    await this.until(
      application,
      (live) =>
        live?.status?.operationState?.syncResult?.revision === commit &&
        ['Succeeded', 'Failed'].includes(live.status.operationState.phase),
    );
  }

  /** Runs `helmfile sync` for a helmfile with this release and one other. */
  public async helmfile(namespace: string, applier: Applier | undefined, objects: readonly Manifest[]): Promise<void> {
    this.writeChart(namespace, 'app', objects);
    const other = { name: 'absent', namespace, chart: './chart', installed: false };
    const file = this.write(
      `${namespace}/helmfile.yaml`,
      stringify({
        // Helm 4 forces only on the client side, which was the only side of Helm 3.
        ...(applier?.object.force === true && { helmDefaults: { syncArgs: ['--server-side=false'] } }),
        releases: [applier?.object ?? other],
      }),
    );
    await this.type(`helmfile --file ${file} sync --skip-deps`);
  }

  /** Makes a call as Flux's controllers do. `prune` and `finalize` delete the objects. */
  public async call(call: Call, { object, release }: Applier, objects: readonly Manifest[]): Promise<void> {
    const {
      metadata: { name, namespace },
      spec,
    } = object as Manifest;
    if (release === undefined) {
      const verb = call === 'apply' ? `-force=${spec.force === true} apply` : 'delete';
      await this.type(`${this.ssa} -owner ${namespace}/${name} ${verb}`, yamlOf(objects));
      return;
    }
    const chart = `${this.writeChart(namespace, release.chart, objects)} --take-ownership --force-conflicts`;
    const rest = { install: chart, upgrade: chart, uninstall: '--wait' }[call as string] ?? '';
    await this.type(`helm ${call} ${release.name} ${rest} -n ${release.storageNamespace}`);
  }

  private writeChart(namespace: string, name: string, objects: readonly Manifest[]): string {
    this.write(`${namespace}/chart/templates/objects.yaml`, yamlOf(objects));
    return dirname(
      this.write(`${namespace}/chart/Chart.yaml`, JSON.stringify({ apiVersion: 'v2', name, version: '1.0.0' })),
    );
  }

  private write(path: string, text: string): string {
    const file = join(this.folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  }
}
