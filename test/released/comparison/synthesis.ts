/** Runs a program with a release of the library, in one of the ways in which users vary their programs. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiObject, App, Chart, ChartProps, JsonPatch } from 'cdk8s';
import { Construct } from 'constructs';
import { loadAll } from 'js-yaml';
import * as present from '../../../src';

export type Library = typeof present;

/** What a program builds on. Each `new App()` gives the same app. */
export interface Stage {
  readonly library: Library;
  readonly chart: Chart;
  readonly App: typeof App;
  readonly Chart: typeof Chart;
}

export interface Program {
  readonly name: string;
  /** Whether another program has all of its features, so that its update need not be planned. */
  readonly isPartial?: boolean;
  readonly run: (stage: Stage) => unknown;
}

export const VARIATIONS = ['as written', 'patches', 'placeholders', 'two stages', 'kustomization'] as const;
export type Variation = (typeof VARIATIONS)[number];

/** Under a kustomization, the names of the user's Secrets match this until kustomize adds a hash. */
export const UNHASHED_SECRET = /generator-[a-z0-9.-]+-end(?!-)/g;

/** Returns the objects of the last stage, or the error. Each stage is for a cluster of its own. */
export function synthesize(program: Program, release: Library, variation: Variation): any[] | Error {
  const app = new App();
  const library = varied(release, variation);
  const stages = variation === 'two stages' ? ['staging', 'production'] : ['production'];
  let objects: any[];
  try {
    for (const name of stages) program.run(createStage(app, name, library, variation));
    const errors = app.node.findAll().flatMap(({ node }) => node.validate());
    if (errors.length > 0) return new Error(errors.join('\n'));
    const charts = app.charts.filter(({ node }) => node.id.startsWith('production'));
    objects = charts
      .flatMap(({ node }) => node.findAll().filter(ApiObject.isApiObject))
      .map((object) => object.toJson());
  } catch (error) {
    return new Error((error as Error).message);
  }
  return variation === 'kustomization' ? kustomize(objects) : objects;
}

export function createStage(app: App, name: string, library: Library, variation: Variation): Stage {
  class StageChart extends Chart {
    constructor(scope: Construct, id: string, props?: ChartProps) {
      super(scope, `${name}-${id}`, props);
    }
  }
  const chart = new Chart(app, name, { namespace: variation === 'placeholders' ? '${NAMESPACE}' : 'shop' });
  return { library, chart, App: new Proxy(App, { construct: () => app }), Chart: StageChart };
}

/** The library of a release, whose databases get the variation, and the present defaults. */
export function varied(library: Library, variation: Variation): Library {
  class StatefulDatabase extends library.StatefulDatabase {
    constructor(scope: Construct, id: string, props: present.StatefulDatabaseProps) {
      // Release 1.7.0 has them only if the program says so.
      super(scope, id, renameSecrets({ ...props, defaults: present.Defaults.V1_7 }, variation));
      if (variation === 'patches') patchSidecar(this);
    }
  }
  const Engine = new Proxy(library.Engine, {
    get: (engines: any, name: string) => (options?: object) => engines[name](renameSecrets(options, variation)),
  });
  const fromSecretName = (name: string, keys?: { [key: string]: string }) =>
    library.Credentials.fromSecretName(renameSecrets(name, variation, 'secretName'), keys);
  const Credentials = Object.assign(Object.create(library.Credentials), { fromSecretName });
  return { ...library, StatefulDatabase, Engine, Credentials };
}

function renameSecrets(value: any, variation: Variation, key = ''): any {
  if (Array.isArray(value)) return value.map((item) => renameSecrets(item, variation));
  if (value?.constructor === Object) {
    return Object.fromEntries(
      Object.entries(value).map(([name, inner]) => [name, renameSecrets(inner, variation, name)]),
    );
  }
  if (typeof value !== 'string' || !/secretName$/i.test(key)) return value;
  if (variation === 'placeholders') return `${value}-\${STAGE}`;
  return variation === 'kustomization' ? `generator-${value}-end` : value;
}

/** Adds a side-car, and patches it by the index that it has in this release. */
function patchSidecar({ workload }: present.StatefulDatabase): void {
  const sidecar = workload.addContainer({ name: 'sidecar', image: 'sidecar:1' });
  const index = workload.containers.indexOf(sidecar);
  ApiObject.of(workload).addJsonPatch(JsonPatch.replace(`/spec/template/spec/containers/${index}/name`, 'patched'));
}

/** Lets kustomize generate the user's Secrets. */
function kustomize(objects: any[]): any[] | Error {
  const generators = new Map<string, object>();
  for (const object of objects) {
    const { namespace } = object.metadata;
    for (const name of JSON.stringify(object).match(UNHASHED_SECRET) ?? []) {
      generators.set(`${namespace}/${name}`, { name, namespace, literals: ['password=one'] });
    }
  }
  const folder = mkdtempSync(join(tmpdir(), 'kustomization-'));
  try {
    writeFileSync(join(folder, 'objects.yaml'), objects.map((object) => JSON.stringify(object)).join('\n---\n'));
    writeFileSync(
      join(folder, 'kustomization.yaml'),
      // Jobs that differ only in their checksum are paired by their order, so kustomize must not sort them by name.
      JSON.stringify({
        resources: ['objects.yaml'],
        sortOptions: { order: 'fifo' },
        secretGenerator: [...generators.values()],
      }),
    );
    return loadAll(execFileSync('kustomize', ['build', folder], { encoding: 'utf8', stdio: 'pipe' }));
  } catch (error: any) {
    if (!error.status) throw error;
    return new Error(`kustomize: ${error.stderr}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
