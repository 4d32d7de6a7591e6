import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { delimiter, join, posix } from 'path';
import { readFiles } from '../../src/input/files';
import { readRepository } from '../../src/input/repository';
import { temporaryFolder } from '../cli/fake';
import { outsideData } from '../outside-data';

/**
 * Goal: in public repositories, each unit has exactly the sets that kustomize renders. NAME.units.jsonl has the output of
 * kustomize 5.8.2, with one line for each root.
 */
const REPOSITORIES = outsideData('repositories');
const here = process.cwd();
const folder = temporaryFolder();
afterEach(() => process.chdir(here));

interface Root {
  readonly unit: string;
  readonly renders: boolean;
  readonly sets?: readonly string[];
}

const isThere = (program: string): boolean =>
  (process.env.PATH ?? '').split(delimiter).some((path) => existsSync(join(path, program)));

/** The sets of each unit, as `prove .` in that folder reads them. */
function unitsIn(repository: string) {
  process.chdir(repository);
  const { files } = readFiles(['.'], () => new Uint8Array());
  const { units, leftOut } = readRepository(['.'], files, { kubernetes: '1.34.4', renders: true });
  return {
    sets: new Map(
      units.map(({ unit = '.', manifests }) => [
        unit,
        manifests.statefulSets.map(({ namespace, name }) => `${namespace}/${name}`).sort(),
      ]),
    ),
    errors: units.flatMap(({ diagnostics }) => diagnostics).filter(({ severity }) => severity === 'error'),
    leftOut,
  };
}

test('kustomize and helm are installed', () => {
  expect(['kustomize', 'helm'].filter((program) => !isThere(program))).toEqual([]);
});

const recorded = readdirSync(REPOSITORIES).filter((name) => name.endsWith('.units.jsonl'));

test('there are repositories to compare with', () => {
  expect(recorded.length).toBeGreaterThan(0);
});

test.each(recorded.map((name) => name.replace('.units.jsonl', '')))(
  '%s: every root has the sets that kustomize renders, without a false error',
  (name) => {
    const roots: Root[] = readFileSync(join(REPOSITORIES, `${name}.units.jsonl`), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const { sets, errors, leftOut } = unitsIn(join(REPOSITORIES, name));
    const expected = roots.map(({ unit, sets: rendered = [] }) => [unit, rendered]);
    expect(roots.map(({ unit }) => [unit, sets.get(unit) ?? []])).toEqual(expected);
    expect(errors).toEqual([]);
    const refused = roots.filter(({ renders }) => !renders).map(({ unit }) => unit);
    expect(new Set(leftOut.map(({ where }) => posix.dirname(where!.file)))).toEqual(new Set(refused));
  },
);

test('a chart that helm has just made has the set that helm template renders', () => {
  execFileSync('helm', ['create', 'db'], { cwd: folder() });
  const template = join(folder(), 'db/templates/deployment.yaml');
  writeFileSync(template, readFileSync(template, 'utf8').replace('kind: Deployment', 'kind: StatefulSet'));
  // Many charts choose the version of the API like this, by the kinds that the cluster has.
  writeFileSync(
    join(folder(), 'db/templates/budget.yaml'),
    `apiVersion: {{ if .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}policy/v1{{ else }}policy/v1beta1{{ end }}
kind: PodDisruptionBudget
metadata: {name: db}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: db}}}
`,
  );
  mkdirSync(join(folder(), '.git'));
  const { sets, errors } = unitsIn(folder());
  expect([...sets]).toEqual([['db', ['default/release-name-db']]]);
  expect(errors).toEqual([]);
});
