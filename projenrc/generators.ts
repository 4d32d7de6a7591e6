import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { type Files, globsOfTestsWith, read, ROOT, testMatch } from './files';
import { Failure, run } from './shell';
import { withSuitesTable } from './suites/table';
import { toolProgram } from './tools';

/** Returns its files, so that `--check` can compare them without writing. */
interface Generator {
  readonly name: string;
  readonly files: () => Files;
  /** Whether it takes minutes. `--check` then compares its files only if it is named. */
  readonly isSlow?: boolean;
  /** Whether it runs only if it is named. */
  readonly isOnRequest?: boolean;
}

/** Writes its files itself. `--check` leaves it out. */
interface Rewriter {
  readonly name: string;
  readonly rewrite: (args: readonly string[]) => void;
  readonly takesArguments?: true;
  /** Whether it runs only if it is named. */
  readonly isOnRequest?: boolean;
}

/** Loads a module on demand: a generator has to work while the output of another is missing or stale. */
const load = <Module>(path: string): Module => module.require(path);

function inTemporaryFolder(make: (folder: string) => Files): Files {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-generated-'));
  try {
    return make(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The files of `npx projen`, without its installation of packages. */
const projectFiles = (): Files =>
  inTemporaryFolder((folder) => {
    // projen keeps the versions that package.json has.
    cpSync(join(ROOT, 'package.json'), join(folder, 'package.json'));
    run('ts-node', ['-T', '-P', 'test/tsconfig.json', '.projenrc.ts'], {
      PROJEN_DISABLE_POST: 'true',
      PROJECT_OUTDIR: folder,
    });
    const written = (path: string): string => readFileSync(join(folder, path), 'utf8');
    const paths: string[] = ['package.json', '.npmignore', ...JSON.parse(written('.projen/files.json')).files];
    const suitesPage = withSuitesTable(read('test/README.md'));
    return { ...Object.fromEntries(paths.map((path) => [path, written(path)])), 'test/README.md': suitesPage };
  });

const apiPage = (): Files =>
  inTemporaryFolder((folder) => {
    // The runner of the suites has just compiled; elsewhere .jsii may be stale.
    if (process.env.IS_COMPILED === undefined) run('npm', ['run', '-s', 'compile']);
    if (!existsSync(join(ROOT, '.jsii'))) throw new Failure('There is no .jsii: run `npm run compile`.');
    run(toolProgram('jsii', 'jsii-docgen'), ['-o', join(folder, 'API.md')]);
    // The comments that we inherit from cdk8s-plus name a method after @see, which jsii-docgen takes for an address.
    const page = readFileSync(join(folder, 'API.md'), 'utf8').replace(/\[([\w.]+\(\))\]\(\1\)/g, '`$1`');
    return { 'API.md': page };
  });

/** In the order of their dependencies. */
export const GENERATORS: readonly (Generator | Rewriter)[] = [
  {
    name: 'results',
    isOnRequest: true,
    files: () => load<typeof import('./results/collect')>('./results/collect').resultFiles(),
  },
  { name: 'project', files: projectFiles },
  {
    name: 'types',
    files: () => ({ 'src/manifest/api/types.ts': load<typeof import('./api-types')>('./api-types').apiTypesCode() }),
  },
  {
    name: 'kernel',
    files: () => ({
      'src/cluster/kernel-code.ts': load<typeof import('../kernel/compile')>('../kernel/compile').compileKernel(),
    }),
  },
  {
    name: 'page',
    files: () => ({
      'src/report/html/page-code.ts': load<typeof import('../web/bundle')>('../web/bundle').bundlePage(),
    }),
  },
  { name: 'scripts', rewrite: () => run(process.execPath, ['projenrc/embed.js']) },
  {
    name: 'known',
    isSlow: true,
    files: () => ({
      'src/cache/known-results.ts': load<typeof import('./known-results')>('./known-results').knownResultsCode(),
    }),
  },
  {
    name: 'examples',
    files: () => load<typeof import('./example-files')>('./example-files').exampleFiles(),
  },
  {
    name: 'surface',
    files: () => ({
      'test/package/surface.txt': `${load<typeof import('../test/package/surface')>('../test/package/surface').surface().join('\n')}\n`,
    }),
  },
  {
    name: 'started',
    files: () => ({
      'src/images/started.ts': load<typeof import('./results/started-code')>('./results/started-code').startedCode(),
    }),
  },
  { name: 'manual', files: () => load<typeof import('./manual')>('./manual').manualPages() },
  {
    name: 'restarts',
    isSlow: true,
    files: () => {
      const { withRestarts } = load<typeof import('../test/released/comparison/restarts')>(
        '../test/released/comparison/restarts',
      );
      return { 'CHANGELOG.md': withRestarts(read('CHANGELOG.md')) };
    },
  },
  { name: 'api', files: apiPage },
  // Expected outputs in test data and pages. `npm test` compares them.
  {
    name: 'answers',
    takesArguments: true,
    rewrite: (args) =>
      run('jest', [...testMatch(globsOfTestsWith(/process\.env\.REWRITE|\/answer'/)), '--ci', ...args], {
        REWRITE: '1',
      }),
  },
  // `npm run check` tests the patterns that its file lacks, so a stale file only costs time.
  {
    name: 'patterns',
    rewrite: () => run('ts-node', ['-T', '-P', 'test/tsconfig.json', 'projenrc/backtracking/index.ts', '--record']),
  },
  // It runs real servers.
  {
    name: 'parameters',
    isOnRequest: true,
    rewrite: () =>
      load<typeof import('../test/images/parameters/record')>('../test/images/parameters/record').recordParameters(),
  },
  // Their bytes depend on the browser and the fonts.
  {
    name: 'pictures',
    isOnRequest: true,
    rewrite: () => run('ts-node', ['-T', '-P', 'test/tsconfig.json', 'web/picture.ts']),
  },
];
