import { globsOfTestsWith, read } from './files';
import type { NeedName } from './needs';

/**
 * Every check of the project. `npm run suite`, .ci/run, the workflows and the table in test/README.md all come from this
 * table: run `npm run generate -- project` after a change.
 */
export interface Suite {
  readonly name: string;
  /** The text for test/README.md, in Markdown. */
  readonly checks: string;
  /** `commit`: in .ci/run, and for each pull request. */
  readonly when: 'commit' | 'nightly';
  /** A rough time on two idle cores, with installations. The workflows derive their time limits from it. */
  readonly minutes: number;
  readonly needs: readonly NeedName[];
  /** Whether it runs the package as jsii compiles it. */
  readonly isCompiled?: boolean;
  /** Whether it reads data from outside of the repository (test/outside-data.ts). GitHub's runners do not have them. */
  readonly hasOutsideData?: boolean;
  /** Whether a release does not wait for it, because it is long and nobody has been able to run it yet. */
  readonly isUntried?: boolean;
  /** Shell commands, which run before jest. */
  readonly commands?: readonly string[];
  /** Globs of the files for jest, below `test`. */
  readonly files?: readonly string[];
  /** A regular expression for the names of the tests to run. Each file must have such a test. */
  readonly only?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The time limit of one test, in minutes. Default: 30. */
  readonly testMinutes?: number;
  /** Whether its files may run at the same time. Servers that starve look like servers that fail, so most may not. */
  readonly isParallel?: boolean;
  /** Whether jest runs in a network namespace with only loopback, which needs root. Downloads belong in `commands`. */
  readonly isOffline?: boolean;
  /** The number of jobs that share its files in a workflow. Default: 1. */
  readonly jobs?: number;
}

/** The tools that install and run the servers of all engines. */
const SERVERS: readonly NeedName[] = ['nodes', 'gcc', 'go', 'java', 'python'];

const SLOW_TESTS: readonly string[] = JSON.parse(read('projenrc/slow-tests.json'));

export const SUITES: readonly Suite[] = [
  {
    name: 'generated',
    checks: 'generated files are up to date',
    when: 'commit',
    minutes: 2,
    needs: [],
    isCompiled: true,
    commands: ['npm run -s generate -- --check'],
  },
  {
    name: 'check',
    checks: '[`npm run check`](../CONTRIBUTING.md#static-checks): format, lint, types, and the scripts of pods',
    when: 'commit',
    minutes: 2,
    needs: ['shellcheck'],
    commands: ['npm run check'],
  },
  {
    name: 'lint',
    checks: 'the workflows and the Go code, with their linters',
    when: 'commit',
    minutes: 3,
    needs: ['actionlint', 'shellcheck', 'go'],
    commands: [
      'actionlint',
      'cd test/fixture/client && export CGO_ENABLED=0 && test -z "$(gofmt -l .)" && go vet -trimpath . && go test -trimpath .',
      'test -z "$(gofmt -l test/add-ons/programs test/application/drivers test/tools/flux-ssa)"',
    ],
  },
  {
    name: 'readme',
    checks: 'the commands of the README: `npm start`, and `npm test` with only Node, git and `sh`',
    when: 'commit',
    minutes: 5,
    needs: [],
    commands: [
      'npm start',
      'mkdir -p dist/bin && for each in node npm git sh; do ln -sf "$(command -v $each)" dist/bin; done',
      'export PATH="$PWD/dist/bin" && npm test',
    ],
  },
  {
    name: 'slow',
    checks: '[the slowest files](../projenrc/slow-tests.json) `*.test.ts`, which `npm test` leaves out',
    when: 'commit',
    minutes: 11,
    needs: [],
    commands: [`npm test -- --runTestsByPath ${SLOW_TESTS.map((path) => `test/${path}`).join(' ')}`],
  },
  {
    name: 'extended',
    checks: 'the tests that need bash, openssl or other programs of Linux: scripts of pods, pipes, signals and threads',
    when: 'commit',
    minutes: 2,
    needs: ['openssl'],
    isParallel: true,
    files: ['**/*.extended.ts'],
  },
  {
    name: 'package',
    checks: 'the packed package with the lowest and the highest peers, and the install from git',
    when: 'nightly',
    minutes: 6,
    needs: [],
    isCompiled: true,
    isParallel: true,
    files: ['package/@(npm|git).suite.ts', 'plugin/cdk8s-cli.suite.ts'],
  },
  {
    name: 'releases',
    checks: '[programs get nothing that they did not ask for](released/README.md#programs), compared with each release',
    when: 'commit',
    minutes: 4,
    needs: ['kustomize'],
    isParallel: true,
    files: ['released/*.suite.ts'],
  },
  {
    name: 'input',
    checks: 'the reading of repositories, beside the programs that render them',
    when: 'nightly',
    minutes: 7,
    needs: ['flux', 'go', 'helm', 'helmfile', 'kustomize', 'microsocks'],
    files: ['input/!(units).suite.ts'],
  },
  {
    name: 'data',
    checks: 'the readers and the replay on public manifests, repositories and recordings',
    when: 'commit',
    minutes: 1,
    needs: ['helm', 'kustomize'],
    hasOutsideData: true,
    isParallel: true,
    files: ['input/units.suite.ts', 'manifest/public.suite.ts', 'prove/rollout-status.suite.ts'],
  },
  {
    name: 'scripts',
    checks: "the scripts of pods after Flux's substitution, in each shell, and with odd answers of the API server",
    when: 'commit',
    minutes: 2,
    needs: ['busybox', 'curl', 'flux', 'openssl', 'python'],
    isParallel: true,
    files: ['platforms/@(substitution|copy-passwords|no-proxy).suite.ts'],
  },
  {
    name: 'durability',
    checks:
      '[no order of two faults loses an acknowledged write](durability/README.md), by a search that runs the scripts',
    when: 'nightly',
    minutes: 15,
    needs: ['namespaces', 'python'],
    files: ['durability/*.suite.ts'],
    isOffline: true,
    isParallel: true,
  },
  {
    name: 'three-faults',
    checks: 'the same search with three faults, and a mutant of each guard',
    when: 'nightly',
    minutes: 240,
    jobs: 4,
    testMinutes: 60,
    needs: ['namespaces', 'python'],
    files: ['durability/*.suite.ts'],
    env: { FAULTS: '3' },
    isOffline: true,
    isParallel: true,
  },
  {
    name: 'lost-volumes',
    checks: 'the runs and the assumptions of that search, on real nodes',
    when: 'nightly',
    minutes: 40,
    needs: ['nodes', 'go', 'java'],
    files: ['durability/nodes/*.suite.ts'],
  },
  {
    name: 'tools',
    checks:
      '[what Argo CD, Flux and Helm delete and keep](../docs/reference/tools.md), and their pause and resume, on a real control plane',
    when: 'nightly',
    minutes: 8,
    needs: ['argocd', 'flux', 'go', 'helm', 'helmfile', 'micromamba', 'namespaces', 'redis'],
    commands: ['ts-node -T -P test/tsconfig.json test/tools/install.ts'],
    files: ['tools/*.suite.ts'],
    isOffline: true,
    testMinutes: 6,
  },
  {
    name: 'nodes',
    checks: 'each fault of test/nodes takes effect: power cuts, full volumes, cut networks and NetworkPolicies',
    when: 'nightly',
    minutes: 10,
    needs: ['nodes', 'go'],
    files: ['nodes/*.suite.ts'],
  },
  {
    name: 'cgroups',
    checks: 'a real node runs a pod [under cgroup v2](#cgroups), on a host and in a container, in an emulated machine',
    when: 'nightly',
    minutes: 15,
    needs: ['nodes', 'qemu'],
    files: ['nodes/guest/*.suite.ts'],
  },
  {
    name: 'start',
    checks: 'the examples of PostgreSQL and Valkey start on real nodes, and replicate: the first two steps of `engine`',
    when: 'commit',
    minutes: 8,
    needs: ['nodes', 'go'],
    files: ['engines/@(postgresql|valkey)/engine.suite.ts'],
    only: '^(the example starts|no fault)',
    env: { NODES_TIMEOUT: '180' },
    testMinutes: 10,
  },
  {
    name: 'engine',
    checks: "[an engine's example survives its faults while it is busy](fixture/README.md#the-suite-of-one-engine)",
    when: 'nightly',
    minutes: 240,
    needs: SERVERS,
    files: ['engines/*/engine.suite.ts'],
    env: { STOP_AT_FAILURE: 'true' },
    jobs: 4,
  },
  {
    name: 'updates',
    checks: 'earlier defaults and other modes start, and survive an update from each release, on real nodes',
    when: 'nightly',
    minutes: 220,
    needs: SERVERS,
    files: ['updates/*.suite.ts'],
  },
  {
    name: 'thorough',
    checks: 'all cases of the tests from which `npm test` takes a sample; a test notices each broken rule of the model',
    when: 'nightly',
    minutes: 50,
    needs: [],
    isParallel: true,
    files: ['**/*.thorough.ts', ...globsOfTestsWith(/\/breadth'/)],
    env: { THOROUGH: 'true' },
  },
  {
    name: 'tutorial',
    checks:
      '[the tutorial](../docs/tutorials/first-database.md) in an empty folder, in a project of `cdk8s init`, and on real nodes',
    when: 'nightly',
    minutes: 15,
    needs: ['nodes'],
    isCompiled: true,
    files: ['package/@(tutorial|init|runners).suite.ts', 'docs/first-database.suite.ts'],
  },
  {
    name: 'jobs',
    checks: "the README's project with npm and pnpm, through the documented jobs of GitHub and GitLab",
    when: 'nightly',
    minutes: 10,
    needs: [],
    files: ['integrations/readme.suite.ts'],
  },
  {
    name: 'platforms',
    checks:
      "the README's example with npm and pnpm, and all pods of a database [under the restrictions of platforms](../docs/how-to/run-on-your-platform.md), on real nodes",
    when: 'nightly',
    minutes: 15,
    needs: ['nodes', 'go', 'flux'],
    files: ['platforms/@(readme|all-pods|outside).suite.ts'],
  },
  {
    name: 'guides',
    checks: 'the commands of the guides to passwords and diagnosis, and the shells of the engines, on real nodes',
    when: 'nightly',
    minutes: 10,
    needs: ['nodes', 'go'],
    files: ['docs/@(operation|shells).suite.ts'],
  },
  {
    name: 'runbooks',
    checks:
      "each runbook of PostgreSQL, from [the production example](../docs/how-to/run-a-database.md) to the application's next write, on real nodes",
    when: 'nightly',
    minutes: 45,
    needs: ['nodes', 'go'],
    files: ['runbooks/*.suite.ts'],
  },
  {
    name: 'production',
    checks:
      'the production example survives the replacement of each object and a lost bucket, and no proxy outlasts a failover, on real nodes',
    when: 'nightly',
    minutes: 50,
    needs: ['nodes', 'go'],
    files: ['production/*.suite.ts'],
  },
  {
    name: 'add-ons',
    checks:
      'the production example with cert-manager, Prometheus and kube-state-metrics, and [the daily commands](../docs/how-to/work-with-a-database.md), on real nodes',
    when: 'nightly',
    minutes: 25,
    needs: ['nodes', 'go'],
    files: ['add-ons/*.suite.ts'],
  },
  {
    name: 'counterexamples',
    checks:
      '[each kind of counterexample](../docs/reference/readiness.md#on-real-servers) of seven engines, typed on real nodes',
    when: 'nightly',
    minutes: 70,
    needs: ['nodes', 'go'],
    files: ['counterexamples/*.suite.ts'],
  },
  {
    name: 'continuous',
    checks:
      '[continuous backups](../docs/reference/continuous-backups.md) with the real scripts, PostgreSQL and pgBackRest, as processes',
    when: 'nightly',
    minutes: 15,
    needs: ['nodes', 'go'],
    files: ['continuous/*.suite.ts'],
  },
  {
    name: 'drill',
    checks: 'five engines come back from nothing but the bucket, with their rows and rights, on real nodes',
    when: 'nightly',
    minutes: 50,
    needs: ['nodes', 'go'],
    files: ['drill/*.suite.ts'],
  },
  {
    name: 'imports',
    checks: 'dumps and servers of others are imported, and dumps go to three kinds of stores, with real programs',
    when: 'nightly',
    minutes: 25,
    needs: ['nodes', 'go', 'busybox'],
    files: ['imports/*.suite.ts'],
  },
  {
    name: 'application',
    checks: '[real drivers, owners and migrations](application/README.md), on real nodes',
    when: 'nightly',
    minutes: 35,
    needs: ['nodes', 'go', 'java', 'python'],
    files: ['application/*.suite.ts'],
  },
  {
    name: 'applications',
    checks:
      '[Miniflux, Gitea, Synapse, WordPress and Liquibase](applications/README.md) work with their recipes, on real nodes',
    when: 'nightly',
    minutes: 20,
    needs: ['nodes', 'go', 'java', 'python'],
    files: ['applications/*.suite.ts'],
  },
  {
    name: 'lives',
    checks: '[a real application goes through lives that are drawn at random](lives/README.md), on real nodes',
    when: 'nightly',
    minutes: 240,
    needs: ['nodes', 'go'],
    files: ['lives/*.suite.ts'],
    testMinutes: 120,
    jobs: 3,
  },
  {
    name: 'pages',
    checks: 'the commands of the pages that need other checkers, pre-commit, or much time',
    when: 'nightly',
    minutes: 15,
    needs: ['cvc5', 'gcc', 'helm', 'java', 'python', 'spin', 'z3'],
    isCompiled: true,
    commands: ['npm run playground', 'npm run package:python', 'npm run bench -- first-answer'],
    files: ['docs/commands.suite.ts'],
  },
  {
    name: 'node',
    checks: 'the package on each supported Node',
    when: 'nightly',
    minutes: 5,
    needs: [],
    isCompiled: true,
    files: ['package/node.suite.ts'],
  },
  {
    name: 'plus',
    checks: 'the constructs with newer peers',
    when: 'nightly',
    minutes: 15,
    needs: [],
    isCompiled: true,
    files: ['package/plus.suite.ts'],
  },
  {
    name: 'python',
    checks: 'the Python package',
    when: 'nightly',
    minutes: 5,
    needs: ['python'],
    isCompiled: true,
    files: ['package/python.suite.ts'],
  },
  {
    name: 'java',
    checks: 'the Java package',
    when: 'nightly',
    minutes: 10,
    needs: ['java'],
    isCompiled: true,
    files: ['package/java.suite.ts'],
  },
  {
    name: 'go',
    checks: 'the Go module',
    when: 'nightly',
    minutes: 5,
    needs: ['go'],
    isCompiled: true,
    files: ['package/go.suite.ts'],
  },
  {
    name: 'postgresql',
    checks: 'PostgreSQL 15, 17 and 18, on real nodes',
    when: 'nightly',
    minutes: 70,
    needs: ['nodes', 'go', 'argocd', 'redis'],
    files: ['engines/postgresql/!(busy|disasters|engine|failover*).suite.ts'],
  },
  {
    name: 'engines',
    checks: '[the other engines](../docs/reference/engines.md), on real nodes',
    when: 'nightly',
    minutes: 450,
    needs: [...SERVERS, 'argocd', 'redis'],
    files: ['engines/*.suite.ts', 'engines/!(postgresql)/!(busy|disasters|engine).suite.ts'],
    jobs: 8,
  },
  {
    name: 'edits',
    checks:
      '[the table of edits](../docs/reference/edits.md) under a writing client, and the usual edits under Argo CD',
    when: 'nightly',
    minutes: 190,
    needs: ['nodes', 'go', 'argocd', 'redis'],
    files: ['edits/*.suite.ts'],
    jobs: 3,
  },
  {
    name: 'kind-examples',
    checks: 'the examples of the README and for production run in their official images, on kind. **It has never run**',
    when: 'nightly',
    minutes: 10,
    needs: ['docker', 'kind', 'openssl'],
    files: ['kind/examples.suite.ts'],
  },
  {
    name: 'kind',
    checks:
      'each engine starts, rolls and restarts in its official image, and the stand-ins are compared with their images, on kind. **It has never run**',
    when: 'nightly',
    minutes: 100,
    needs: ['docker', 'kind'],
    isUntried: true,
    files: ['kind/images.suite.ts'],
    testMinutes: 45,
  },
  {
    name: 'busy',
    checks: '[databases at the limits of their memory, logs and connections](fixture/README.md#at-the-limits)',
    when: 'nightly',
    minutes: 60,
    needs: SERVERS,
    files: ['engines/*/busy.suite.ts'],
  },
  {
    name: 'disasters',
    checks: '[further disasters for every engine](engines/README.md#disasters), with certificates',
    when: 'nightly',
    minutes: 330,
    needs: SERVERS,
    files: ['engines/*/disasters.suite.ts', 'disasters/*.suite.ts'],
    jobs: 7,
  },
  {
    name: 'cluster',
    checks: 'the commands that `plan`, `diagnose` and the runbook print, typed on a real control plane',
    when: 'nightly',
    minutes: 8,
    needs: ['micromamba', 'namespaces'],
    files: ['cluster-bench/*.suite.ts'],
    testMinutes: 3,
  },
  {
    name: 'refuter',
    checks: '[no tick of 40 generated cases is false](../conformance/README.md#refuter) on a real control plane',
    when: 'nightly',
    minutes: 8,
    needs: ['micromamba', 'openssl'],
    isCompiled: true,
    commands: ['npm run -s conformance -- refute'],
  },
  {
    name: 'guards',
    checks:
      '[the guards](../docs/explanation/guards.md#tests) on real API servers from 1.30 on, in races, and under real databases',
    when: 'nightly',
    minutes: 50,
    needs: ['nodes', 'go', 'helm'],
    files: ['guards/*.suite.ts'],
  },
  {
    name: 'failover',
    checks: '[PostgreSQL with failover](engines/README.md#postgresql-with-failover), on real nodes',
    when: 'nightly',
    minutes: 60,
    needs: ['nodes', 'go'],
    files: ['engines/postgresql/failover*.suite.ts'],
  },
  {
    name: 'adopt',
    checks: '[the steps of `adopt`](../docs/reference/bitnami-charts.md), typed against running releases',
    when: 'nightly',
    minutes: 140,
    needs: [...SERVERS, 'argocd', 'flux', 'helm', 'redis'],
    isCompiled: true,
    files: ['adopt/bench/*.suite.ts'],
    testMinutes: 60,
    jobs: 3,
  },
  {
    name: 'browser',
    checks: 'the HTML pages and the site: clicks, keys, search and accessibility',
    when: 'nightly',
    minutes: 8,
    needs: ['chromium', 'lychee', 'mdbook'],
    files: ['web/*.suite.ts'],
  },
  {
    name: 'outputs',
    checks: 'SARIF and JUnit reports, in programs that read them',
    when: 'nightly',
    minutes: 3,
    needs: ['python'],
    files: ['report/ci.suite.ts'],
  },
  {
    name: 'upstream',
    checks: '[no release of Kubernetes is newer](../conformance/README.md#new-releases) than the recorded ones',
    when: 'nightly',
    minutes: 2,
    needs: ['go'],
    commands: ['npm run -s conformance -- releases'],
  },
  {
    name: 'spin',
    checks: 'SPIN and a C program find as many states as the explorer',
    when: 'nightly',
    minutes: 5,
    needs: ['spin', 'gcc'],
    files: ['export/promela.suite.ts', 'prove/benchmark.suite.ts'],
  },
  {
    name: 'smt',
    checks: 'solvers answer the exported queries as expected',
    when: 'nightly',
    minutes: 5,
    needs: ['z3', 'cvc5'],
    files: ['export/smt.suite.ts'],
  },
  {
    name: 'tla',
    checks: 'TLC finds the same states and verdicts',
    when: 'nightly',
    minutes: 30,
    needs: ['java'],
    files: ['export/tla.suite.ts'],
  },
];
