/**
 * The suites that a release has to pass. None depends on the date. `npm run suite`, the workflows and the table in
 * test/README.md come from this file: run `npm run generate -- project` after a change.
 */
import { COMMIT } from './commit';
import { type Part, SERVERS, type Suite } from './part';

const BETA = 'postgresql|mysql|mariadb|mongodb|valkey';

/** The steps of `engine.suite.ts` that an engine's short test has. */
export const SHORT_STEPS = '^(the example starts|the library is updated|all lose power)';

const onNodes = (name: string, files: readonly string[], settings: Partial<Part> = {}): Part => ({
  name,
  needs: ['nodes', 'go'],
  files,
  isByFile: true,
  ...settings,
});

const PACKAGE: Suite = {
  name: 'package',
  checks:
    "the packed package on Node and in Python, Java and Go; the README's project with npm and pnpm, in the jobs of GitHub and GitLab; the tutorial; the commands of the pages; HTML, SARIF and JUnit in programs that read them; programs of each release with patches, placeholders, two stages and Kustomize",
  minutes: 48,
  parts: [
    {
      name: 'packed',
      needs: ['go', 'java', 'python'],
      isCompiled: true,
      isByFile: true,
      files: ['package/!(plus).suite.ts', 'plugin/cdk8s-cli.suite.ts', 'integrations/readme.suite.ts'],
    },
    { name: 'variations', needs: ['kustomize'], isPrecompiled: true, files: ['released/variations.suite.ts'] },
    onNodes('tutorial', ['docs/first-database.suite.ts'], { isCompiled: true }),
    {
      name: 'pages',
      needs: ['cvc5', 'gcc', 'helm', 'java', 'python', 'spin', 'z3'],
      isCompiled: true,
      commands: ['npm run playground', 'npm run package:python', 'npm run bench -- first-answer'],
      files: ['docs/commands.suite.ts'],
    },
    {
      name: 'outputs',
      needs: ['chromium', 'lychee', 'mdbook', 'python'],
      files: ['web/*.suite.ts', 'report/ci.suite.ts'],
    },
  ],
};

const TOOLS: Suite = {
  name: 'tools',
  checks:
    'the readers beside Helm, Kustomize and Flux; the scripts of pods after the substitution of Flux; [what Argo CD, Flux and Helm delete](../docs/reference/tools.md); the commands that `plan` and `diagnose` print, and [the guards](../docs/explanation/guards.md#tests), on real API servers of each version and under those tools; the faults of the real nodes take effect',
  minutes: 38,
  parts: [
    {
      name: 'input',
      needs: ['flux', 'go', 'helm', 'helmfile', 'kustomize', 'microsocks'],
      files: ['input/!(units).suite.ts', 'secrets/*.suite.ts'],
    },
    {
      name: 'substitution',
      needs: ['busybox', 'flux'],
      isPrecompiled: true,
      files: ['platforms/substitution.suite.ts'],
    },
    {
      name: 'gitops',
      needs: ['argocd', 'flux', 'go', 'helm', 'helmfile', 'micromamba', 'namespaces', 'redis'],
      commands: ['ts-node -T -P test/tsconfig.json test/tools/install.ts'],
      files: ['tools/*.suite.ts'],
      isOffline: true,
      testMinutes: 6,
    },
    {
      name: 'cluster',
      needs: ['micromamba', 'namespaces'],
      files: ['cluster-bench/*.suite.ts'],
      isByFile: true,
      testMinutes: 3,
    },
    onNodes('policies', ['guards/policies.suite.ts'], { needs: ['nodes', 'go', 'helm'] }),
    onNodes('nodes', ['nodes/*.suite.ts']),
  ],
};

const MODEL: Suite = {
  name: 'model',
  checks:
    'the independent checks of the proof: SPIN, TLC, a C program and two SMT solvers agree with the explorer; tests notice each deliberate bug in the controller, the actors and the prover; [the refuter](../conformance/README.md#refuter) finds no false tick and no false counterexample',
  minutes: 25,
  parts: [
    {
      name: 'checkers',
      needs: ['cvc5', 'gcc', 'java', 'spin', 'z3'],
      files: ['export/*.suite.ts', 'prove/benchmark.suite.ts'],
      isByFile: true,
    },
    {
      name: 'mutants',
      needs: [],
      files: ['@(prove|verify)/**/mutants.thorough.ts'],
      env: { THOROUGH: 'true' },
      isParallel: true,
    },
    {
      name: 'refuter',
      needs: ['micromamba', 'openssl'],
      isCompiled: true,
      commands: ['npm run -s conformance -- refute'],
    },
  ],
};

const DURABILITY: Suite = {
  name: 'durability',
  checks:
    '[no order of two faults loses an acknowledged write](durability/README.md), by a search that runs the scripts',
  minutes: 30,
  parts: [
    {
      name: 'two-faults',
      needs: ['namespaces', 'python'],
      files: ['durability/*.suite.ts'],
      isOffline: true,
      isParallel: true,
    },
  ],
};

const FAULTS: Suite = {
  name: 'faults',
  checks:
    'PostgreSQL, MySQL, MariaDB, MongoDB and Valkey take the update from the last release, and [survive their faults](fixture/README.md#the-steps-of-one-engine) while they are busy',
  minutes: 68,
  parts: [
    onNodes('engine', [`engines/@(${BETA})/engine.suite.ts`], {
      env: { STOP_AT_FAILURE: 'true', NODES_TIMEOUT: '240' },
    }),
  ],
};

const LIMITS: Suite = {
  name: 'limits',
  checks: 'those five engines [at the limits of their memory, logs and connections](fixture/README.md#at-the-limits)',
  minutes: 60,
  parts: [onNodes('busy', ['engines/*/busy.suite.ts', 'engines/mariadb/state-transfer.suite.ts'], { needs: SERVERS })],
};

const RESTORES: Suite = {
  name: 'restores',
  checks:
    'those five engines survive the loss of a zone under writes, and come back from nothing but the bucket, with their rows and rights, within a stated recovery point objective; backups of earlier releases are restored',
  minutes: 60,
  parts: [
    onNodes('drill', [`drill/@(${BETA}|continuous|incidents).suite.ts`]),
    onNodes('earlier-backups', ['updates/backups.suite.ts']),
    onNodes('buckets', ['imports/buckets.suite.ts'], { needs: ['nodes', 'go', 'busybox'] }),
  ],
};

const ALPHA: Suite = {
  name: 'alpha',
  checks:
    'each other engine but ClickHouse starts, takes the update from the last release, and survives a power cut of all its servers',
  minutes: 55,
  parts: [
    onNodes('short', [`engines/!(${BETA})/engine.suite.ts`], {
      needs: SERVERS,
      only: SHORT_STEPS,
      // Cassandra's servers start one after another, which takes minutes.
      env: { STOP_AT_FAILURE: 'true', NODES_TIMEOUT: '480' },
    }),
  ],
};

const PRODUCTION: Suite = {
  name: 'production',
  checks:
    "PostgreSQL as the README and the manual promise it: the README's program, the guards, continuous backups, certificates and alerts, the pooler, volumes that grow, SQL files, updates to other modes, and the steps of `adopt`",
  minutes: 66,
  parts: [
    onNodes(
      'postgres',
      [
        'platforms/readme.suite.ts',
        'guards/postgresql.suite.ts',
        'continuous/*.suite.ts',
        'add-ons/*.suite.ts',
        'imports/sql-files.suite.ts',
        'application/locks.suite.ts',
        'growth/@(servers|faults).suite.ts',
        'engines/postgresql/@(connections|grants).suite.ts',
        'updates/modes.suite.ts',
      ],
      { needs: [...SERVERS, 'busybox', 'flux', 'helm'] },
    ),
    onNodes('adopt', ['adopt/bench/postgresql.suite.ts'], {
      needs: [...SERVERS, 'argocd', 'flux', 'helm', 'redis'],
      isCompiled: true,
      testMinutes: 60,
    }),
  ],
};

/** The quicker suites come first, so that a wrong change fails early. */
export const GATE: readonly Suite[] = [
  COMMIT,
  TOOLS,
  DURABILITY,
  MODEL,
  PACKAGE,
  FAULTS,
  RESTORES,
  PRODUCTION,
  LIMITS,
  ALPHA,
];

/** A release needs this suite too. It needs Docker, so `npm run suite -- gate` leaves it out. */
export const KIND_EXAMPLES: Suite = {
  name: 'kind-examples',
  checks: 'the examples for a laptop and for production run in their official images, on kind. **It has never run**',
  minutes: 10,
  parts: [{ name: 'kind-examples', needs: ['docker', 'kind', 'openssl'], files: ['kind/examples.suite.ts'] }],
};

/** No release waits for this suite. */
export const KIND: Suite = {
  name: 'kind',
  checks:
    'each engine starts, rolls and restarts in its official image, and the stand-ins are compared with their images, on kind. **It has never run**',
  minutes: 100,
  parts: [{ name: 'kind', needs: ['docker', 'kind'], files: ['kind/images.suite.ts'], testMinutes: 45 }],
};

export const SUITES: readonly Suite[] = [...GATE, KIND_EXAMPLES, KIND];
