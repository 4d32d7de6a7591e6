/** Small GitOps repositories, and the plan of a change in them. */
import { readFileSync, rmSync } from 'fs';
import { CORE } from '../../../src/cli/core';
import type { Terminal } from '../../../src/cli/output/terminal';
import type { Plan } from '../../../src/plan';
import { affectedBy } from '../../../src/plan/report';
import { runCli } from '../../cli/fake';
import { git, write } from '../../cli/scratch-repository';

/** Contents by path. A change removes the files that it has as undefined. */
export type Files = { readonly [path: string]: string | undefined };

export const yaml = (...objects: readonly object[]): string =>
  objects.map((each) => `${JSON.stringify(each)}\n`).join('---\n');

export const resource = <F extends object>(
  apiVersion: string,
  kind: string,
  name: string,
  fields: F,
  metadata: object = {},
) => ({ apiVersion, kind, metadata: { name, ...metadata }, ...fields });

export const kustomization = (name: string, path: string, spec: object = {}) =>
  resource(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    name,
    { spec: { path, prune: true, sourceRef: { kind: 'GitRepository', name: 'flux-system' }, ...spec } },
    { namespace: 'flux-system' },
  );

export const OWN = 'https://git.example.invalid/platform.git';

export const application = (name: string, spec: object) =>
  resource(
    'argoproj.io/v1alpha1',
    'Application',
    name,
    {
      spec: {
        destination: { server: 'https://kubernetes.default.svc', namespace: 'shop' },
        syncPolicy: { automated: { prune: true } },
        ...spec,
      },
    },
    { namespace: 'argocd', finalizers: ['resources-finalizer.argocd.argoproj.io'] },
  );

export const claim = (name: string) =>
  resource('v1', 'PersistentVolumeClaim', name, {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });

export const deployment = (name: string, image: string, claimName?: string) =>
  resource('apps/v1', 'Deployment', name, {
    spec: {
      strategy: { type: 'Recreate' },
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          containers: [{ name, image, ...(claimName && { volumeMounts: [{ name: 'data', mountPath: '/data' }] }) }],
          ...(claimName && { volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] }),
        },
      },
    },
  });

export function change(files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    if (text === undefined) rmSync(path);
    else write({ [path]: text });
  }
}

/** Commits the old version in the scratch repository, and writes the new one over it. */
export function merge(old: Files, changed: Files): void {
  git('config', 'remote.origin.url', OWN);
  change(old);
  git('add', '-A');
  git('commit', '-qm', 'old');
  change(changed);
}

export function plan(args: readonly string[] = [], terminal: Partial<Terminal> = {}) {
  const { out, error, exitCode } = runCli(
    ['plan', 'HEAD', ...args, '--output', 'text', '--output', 'json=.git/plan.json'],
    CORE,
    terminal,
  );
  expect(error).toBe('');
  const json = JSON.parse(readFileSync('.git/plan.json', 'utf8')) as Plan;
  return {
    ...json,
    exitCode,
    text: out.replace(/\s+/g, ' '),
    last: out.trimEnd().split('\n').at(-1)!,
    /** Such as `ROLLS blog`. */
    rows: affectedBy(json).map(({ consequences: [{ headline }], name }) => `${headline} ${name}`),
    statuses: Object.fromEntries((json.files ?? []).map(({ path, status }) => [path, status])),
  };
}
