import { type Project, YamlFile } from 'projen';
import { type Need, type NeedName, NEEDS } from './needs';
import { COMMIT } from './suites/commit';
import { GATE, KIND, KIND_EXAMPLES } from './suites/gate';
import type { Part, Suite } from './suites/part';
import { POOL } from './suites/pool';
import { RUNS } from './suites/runs';

/** Nodes need namespaces, cgroups, loop devices, and a /tmp that is not itself an overlay. */
const DEBIAN = { image: 'node:26-bookworm', options: '--privileged --init --volume /tmp --volume /dev:/dev' };

/** GitHub ends every job after six hours. */
const LONGEST_JOB = 360;
/** No file of the pool begins after this time, which leaves room for the longest file. */
const POOL_MINUTES = 180;

/** Debian 12 has older releases of these languages, so the jobs take them from conda-forge, with its newest Maven. */
const LANGUAGES: Partial<Record<NeedName, string>> = {
  gcc: 'gcc=16',
  java: 'openjdk=25 maven',
  python: 'python=3.15 pip',
};

function languageSteps(needs: readonly NeedName[]): object[] {
  const packages = [...new Set(needs)].flatMap((need) => LANGUAGES[need] ?? []).sort();
  if (packages.length === 0) return [];
  const folder = '"$RUNNER_TEMP/languages"';
  const create = `micromamba create --yes --override-channels --channel conda-forge --prefix ${folder}`;
  return [{ run: `${create} ${packages.join(' ')} && echo ${folder}/bin >> "$GITHUB_PATH"` }];
}

const needsOf = (parts: readonly Part[]): NeedName[] => parts.flatMap(({ needs }) => needs);

function jobOf(needs: readonly NeedName[], plannedMinutes: number, ...steps: object[]): object {
  // kind needs the runner's own Docker engine.
  const isInContainer = !needs.includes('docker');
  const needsMicromamba = needs.some(
    (need) =>
      need === 'micromamba' || need === 'nodes' || need in LANGUAGES || (NEEDS[need] as Need).conda !== undefined,
  );
  return {
    'runs-on': 'ubuntu-24.04',
    'timeout-minutes': Math.min(LONGEST_JOB, 15 + 3 * plannedMinutes),
    ...(isInContainer && { container: DEBIAN }),
    'steps': [
      // Many tests build earlier releases from the history.
      { uses: 'actions/checkout@v5', with: { 'persist-credentials': false, 'fetch-depth': 0 } },
      // In the container, the checkout belongs to another user.
      isInContainer
        ? { run: "git config --global --add safe.directory '*'" }
        : { uses: 'actions/setup-node@v5', with: { 'node-version': 26 } },
      ...(needs.includes('go')
        ? [{ uses: 'actions/setup-go@v5', with: { 'go-version': '1.27', 'cache': false } }]
        : []),
      ...(needsMicromamba
        ? [{ uses: 'mamba-org/setup-micromamba@v2', with: { 'init-shell': 'none', 'post-cleanup': 'none' } }]
        : []),
      ...languageSteps(needs),
      ...(needs.includes('kind') ? [{ uses: 'helm/kind-action@v1', with: { install_only: true } }] : []),
      ...steps,
    ],
  };
}

const jobOfSuite = ({ name, parts, minutes }: Suite): object =>
  jobOf(needsOf(parts), minutes, { run: `.ci/run ${name}` });

/** The official images are built for both processors, and many laptops have arm64. */
const onBothProcessors = (job: object): object => ({
  ...job,
  'runs-on': '${{ matrix.runner }}',
  'strategy': { 'fail-fast': false, 'matrix': { runner: ['ubuntu-24.04', 'ubuntu-24.04-arm'] } },
});

/** The cache tells the next run which files have had their turn, also after a failure. */
function poolJob(): object {
  const cache = { path: RUNS, key: 'pool-${{ github.run_id }}-${{ github.run_attempt }}' };
  return jobOf(
    needsOf(POOL),
    POOL_MINUTES,
    { uses: 'actions/cache/restore@v4', with: { ...cache, 'restore-keys': 'pool-' } },
    { run: `.ci/run pool ${POOL_MINUTES}` },
    { if: 'always()', uses: 'actions/cache/save@v4', with: cache },
  );
}

/** Writes the workflows of the tests. release.yml calls the gate and the pool. */
export function addWorkflows(project: Project): void {
  const workflow = (name: string, on: object, jobs: object): YamlFile =>
    new YamlFile(project, `.github/workflows/${name}.yml`, {
      obj: { name, on, permissions: { contents: 'read' }, jobs },
    });
  const onRequest = { workflow_call: {}, workflow_dispatch: {} };
  const parts = COMMIT.parts.filter(({ hasOutsideData }) => !hasOutsideData);
  workflow(
    'pull-request',
    { pull_request: {}, push: { branches: ['main'] } },
    Object.fromEntries(parts.map(({ name, needs }) => [name, jobOf(needs, 10, { run: `.ci/run ${name}` })])),
  );
  workflow('gate', onRequest, {
    ...Object.fromEntries(GATE.map((suite) => [suite.name, jobOfSuite(suite)])),
    [KIND_EXAMPLES.name]: onBothProcessors(jobOfSuite(KIND_EXAMPLES)),
  });
  workflow('pool', onRequest, { pool: poolJob() });
  workflow(
    'nightly',
    { schedule: [{ cron: '17 2 * * *' }], workflow_dispatch: {} },
    {
      gate: { uses: './.github/workflows/gate.yml' },
      pool: { uses: './.github/workflows/pool.yml' },
      kind: jobOfSuite(KIND),
      // Fails when Kubernetes has a release that is newer than the recorded releases.
      upstream: jobOf(['go'], 2, { run: 'npm ci --no-audit --no-fund && npm run -s conformance -- releases' }),
    },
  );
}
