/** Goal: the errors of real helm and kustomize, and the addresses of repositories, reach no report with a secret in them. */
import { mkdirSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { leaksIn, SHAPES } from './planting';
import { CORE } from '../../src/cli/core';
import { runCli, STATEFUL_SET, temporaryFolder } from '../cli/fake';
import { scatteredRandom } from '../cluster/problems';

const folder = temporaryFolder();

type Files = { readonly [path: string]: string };

const kustomization = (fields: object): Files => ({
  'set.yaml': STATEFUL_SET,
  'kustomization.yaml': JSON.stringify({ resources: ['set.yaml'], ...fields }),
});

const chart = (values: object, more: Files): Files => ({
  'db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
  'db/templates/set.yaml': STATEFUL_SET,
  'release.yaml': JSON.stringify({
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: 'db' },
    spec: { chart: { spec: { chart: './db', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } }, values },
  }),
  ...more,
});

const application = (source: object): Files => ({
  'application.yaml': JSON.stringify({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name: 'db' },
    spec: { source },
  }),
});

/** Each has words that the report has to keep. */
const REPOSITORIES: readonly (readonly [string, (secret: string) => Files, RegExp])[] = [
  [
    'a literal without a key',
    (secret) => kustomization({ secretGenerator: [{ name: 'a', literals: [secret.replaceAll('=', '')] }] }),
    /invalid literal/,
  ],
  [
    'a patch that is none',
    (secret) => kustomization({ patches: [{ patch: `root: "${secret}"` }] }),
    /SM or JSON patch/,
  ],
  [
    'a patch without a name',
    (secret) => kustomization({ patches: [{ patch: `kind: Secret\nstringData:\n  alice: "${secret}"\n` }] }),
    /SM or JSON patch/,
  ],
  [
    'a JSON patch without a target',
    (secret) => kustomization({ patches: [{ patch: `- {op: add, path: /data/alice, value: "${secret}"}` }] }),
    /must specify a target/,
  ],
  [
    'a value that is a template',
    (secret) =>
      chart(
        {},
        {
          'db/values.yaml': JSON.stringify({ users: `alice ${secret}\nbob {{ .Values.db.host }}` }),
          'db/templates/users.yaml': '{{ tpl .Values.users . }}',
        },
      ),
    /nil pointer/,
  ],
  [
    'an object without a name',
    (secret) => ({
      ...kustomization({}),
      'set.yaml': `${STATEFUL_SET}---\n${JSON.stringify({ apiVersion: 'v1', kind: 'Secret', stringData: { a: secret } })}`,
    }),
    /missing metadata.name/,
  ],
  [
    'a remote base',
    (secret) =>
      kustomization({
        resources: ['set.yaml', `https://ci:${encodeURIComponent(secret)}@git.example.invalid/a.git//b`],
      }),
    /git\.example\.invalid/,
  ],
  [
    'a chart that repeats a value',
    (secret) =>
      chart({ root: secret }, { 'db/templates/check.yaml': '{{ fail (printf "%s is too weak" .Values.root) }}' }),
    /is too weak/,
  ],
  [
    'the schema of a chart',
    (secret) =>
      chart(
        { root: secret },
        { 'db/values.schema.json': JSON.stringify({ properties: { root: { pattern: '^a$' } } }) },
      ),
    /at '\/root'/,
  ],
  [
    'the repository of an Application',
    (secret) => application({ repoURL: `https://ci:${secret}@git.example.invalid/a.git`, path: 'db' }),
    /Application db/,
  ],
];

describe.each(Object.keys(SHAPES))('a secret of %s', (shape) => {
  test.each(REPOSITORIES)('in %s', (name, filesWith, kept) => {
    const next = scatteredRandom(1);
    const secrets = ['old', 'new'].map((side) => {
      const secret = SHAPES[shape](next);
      const files =
        side === 'old' && !/remote|Application/.test(name) ? { 'set.yaml': STATEFUL_SET } : filesWith(secret);
      for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(folder(), side, path)), { recursive: true });
        writeFileSync(join(folder(), side, path), text);
      }
      return secret;
    });
    const [old, written] = ['old', 'new'].map((side) => join(folder(), side));
    const text = [
      ['prove', written],
      ['plan', old, written],
    ]
      .flatMap((args) => ['text', 'json'].map((format) => runCli([...args, '--output', format], CORE)))
      .map(({ out, error }) => out + error)
      .join();
    expect(text).toMatch(kept);
    expect(leaksIn(text, new Map(secrets.map((secret) => [secret, name])))).toEqual([]);
  });
});
