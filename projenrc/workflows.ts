import { type Project, YamlFile } from 'projen';
import { type Need, NEEDS } from './needs';
import { type Suite, SUITES } from './suites';

/** Nodes need namespaces, cgroups, loop devices, and a /tmp that is not itself an overlay. */
const DEBIAN = { image: 'node:20-bookworm', options: '--privileged --init --volume /tmp --volume /dev:/dev' };

function jobOf({ name, needs, isUntried, minutes, jobs = 1 }: Suite): object {
  // kind needs the runner's own Docker engine.
  const isInContainer = !needs.includes('docker');
  const needsMicromamba = needs.some(
    (need) => need === 'micromamba' || need === 'nodes' || (NEEDS[need] as Need).conda !== undefined,
  );
  const shards = Array.from({ length: jobs }, (_, index) => index + 1);
  return {
    // release.yml calls the workflows for a tag.
    ...(isUntried && { if: "github.ref_type != 'tag'" }),
    'runs-on': 'ubuntu-24.04',
    // Shards are uneven. GitHub ends every job after six hours.
    'timeout-minutes': Math.min(360, 15 + Math.ceil((3 * minutes) / jobs)),
    ...(isInContainer && { container: DEBIAN }),
    ...(jobs > 1 && { strategy: { 'fail-fast': false, 'matrix': { shard: shards } } }),
    'steps': [
      // Many suites build earlier releases from the history.
      { uses: 'actions/checkout@v5', with: { 'persist-credentials': false, 'fetch-depth': 0 } },
      // In the container, the checkout belongs to another user.
      isInContainer
        ? { run: "git config --global --add safe.directory '*'" }
        : { uses: 'actions/setup-node@v5', with: { 'node-version': 20 } },
      ...(needs.includes('go')
        ? [{ uses: 'actions/setup-go@v5', with: { 'go-version': '1.26', 'cache': false } }]
        : []),
      ...(needsMicromamba
        ? [{ uses: 'mamba-org/setup-micromamba@v2', with: { 'init-shell': 'none', 'post-cleanup': 'none' } }]
        : []),
      ...(needs.includes('kind') ? [{ uses: 'helm/kind-action@v1', with: { install_only: true } }] : []),
      { run: `.ci/run ${name}${jobs > 1 ? ` --shard=\${{ matrix.shard }}/${jobs}` : ''}` },
    ],
  };
}

/** Writes a workflow for each value of `when`, with a job for each suite. release.yml calls both. */
export function addWorkflows(project: Project): void {
  const workflow = (name: string, when: Suite['when'], on: object): YamlFile =>
    new YamlFile(project, `.github/workflows/${name}.yml`, {
      obj: {
        name,
        on: { ...on, workflow_call: {} },
        permissions: { contents: 'read' },
        jobs: Object.fromEntries(
          SUITES.filter((suite) => suite.when === when && !suite.hasOutsideData).map((suite) => [
            suite.name,
            jobOf(suite),
          ]),
        ),
      },
    });
  workflow('pull-request', 'commit', { pull_request: {}, push: { branches: ['main'] } });
  workflow('nightly', 'nightly', { schedule: [{ cron: '17 2 * * *' }], workflow_dispatch: {} });
}
