// What npm runs in a clone: `prepublish` after an installation, `prepack` before it packs and `postpack` after that.
const { execFileSync, execSync } = require('child_process');
const {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} = require('fs');
const { join } = require('path');
require('./embed');

process.chdir(join(__dirname, '..'));

// npm passes its options on to the npm that a script starts, such as --global, --dry-run and --json.
const inherited = Object.entries(process.env).filter(
  ([name]) => !/^npm_config_(?!registry|cache|userconfig)/i.test(name),
);
const npm = (command) =>
  execSync(`npm ${command} --no-audit --no-fund`, { stdio: 'inherit', env: Object.fromEntries(inherited) });

// Set in the clone that npm makes to install a package from git.
const isOnlyPacked = process.env._PACOTE_NO_PREPARE_ !== undefined;

/** The output goes to stderr, because `npm pack` prints its result on stdout. */
const node = (...args) => execFileSync(process.execPath, args, { stdio: ['ignore', 2, 2] });

const TSC = ['node_modules/typescript-native/bin/tsc', '-p', 'projenrc/tsconfig.lib.json'];
const JSII = ['node_modules/jsii/bin/jsii', '--silence-warnings=reserved-word'];

/** Compiles `src` into `lib` in seconds, for the command line in a clone. It keeps what jsii has compiled. */
function compileQuickly() {
  if (existsSync('.jsii')) return;
  node(...TSC);
  node('projenrc/bundle.js');
}

function isCompiledByJsii() {
  if (!existsSync('.jsii') || !existsSync('lib/prover.js')) return false;
  const versionIn = (file) => JSON.parse(readFileSync(file, 'utf8')).version;
  const { mtimeMs } = statSync('.jsii');
  const isOlder = (name) => statSync(join('src', name)).mtimeMs <= mtimeMs;
  return versionIn('.jsii') === versionIn('package.json') && readdirSync('src', { recursive: true }).every(isOlder);
}

/**
 * Gives the `.jsii` of `npm run compile`, without which a construct library cannot depend on this package, but checks no
 * types. jsii reads a copy of the project, which has the source of the constructs, and of the rest only the
 * declarations. It writes no JavaScript, because the bundles replace that.
 */
function compileForUsers() {
  if (!existsSync('node_modules/jsii')) npm('install --ignore-scripts --no-save --silent');
  const copy = 'dist/constructs';
  rmSync(copy, { recursive: true, force: true });
  node(...TSC);
  const isDeclaration = (path) => path.endsWith('.d.ts') || statSync(path).isDirectory();
  cpSync('lib', join(copy, 'src'), { recursive: true, filter: isDeclaration });
  // The compiler prefers a source to the declarations beside it.
  for (const path of ['src/index.ts', 'src/constructs', 'package.json', 'README.md'])
    cpSync(path, join(copy, path), { recursive: true });
  const settings = {
    extends: '../../tsconfig.json',
    compilerOptions: { rootDir: 'src', outDir: 'lib', noCheck: true, emitDeclarationOnly: true },
    include: ['src/index.ts'],
  };
  writeFileSync(join(copy, 'tsconfig.json'), JSON.stringify(settings));
  // Each of jsii's rule sets wants JavaScript. `npm run compile` validates the real settings.
  node(...JSII, '--silence-warnings=JSII4009', '--validate-tsconfig=off', copy);
  for (const path of ['lib', '.jsii']) cpSync(join(copy, path), path, { recursive: true });
  rmSync(copy, { recursive: true });
  node('projenrc/bundle.js');
}

/** Leaves out of package.json what is of no use without the repository. npm warns of scripts in packages. */
function publishedManifest() {
  const { allowScripts, devDependencies, devEngines, overrides, scripts, ...published } = JSON.parse(
    readFileSync('package.json', 'utf8'),
  );
  writeFileSync('package.json', `${JSON.stringify(published, undefined, 2)}\n`);
}

const KEPT = 'dist/package.json';

const events = {
  prepublish() {
    if (isOnlyPacked) {
      compileForUsers();
      return publishedManifest();
    }
    compileQuickly();
  },
  prepack() {
    if (!isCompiledByJsii()) compileForUsers();
    mkdirSync('dist', { recursive: true });
    writeFileSync(KEPT, readFileSync('package.json'));
    publishedManifest();
  },
  postpack: () => renameSync(KEPT, 'package.json'),
};
events[process.argv[2]]();
