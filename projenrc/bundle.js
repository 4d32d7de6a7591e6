// Replaces the compiled code in lib/ by a few bundles, after jsii has compiled the package. Node.js takes longer to
// load hundreds of modules than most commands take, and calls between functions of one scope are faster.
//
//   node projenrc/bundle.js [FOLDER]      writes FOLDER/lib (default: that of the repository)
const { createHash } = require('crypto');
const {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} = require('fs');
const { dirname, join, relative, resolve } = require('path');
const esbuild = require('esbuild');
require('./embed');
const { modelDigest } = require('./model-digest');
const { commentedScripts } = require('./scripts');

const ROOT = join(__dirname, '..');
/** Stands in the code for the digest of the code. */
const DIGEST = 'digest-of-the-code';

/** `module.require` loads a module on demand if the program runs from source. In a bundle, that has no use. */
const ON_DEMAND = /module\.require\('(\.[^']+)'\)/g;
const loadAtOnce = {
  name: 'load at once',
  setup: (build) =>
    build.onLoad({ filter: /[\\/]src[\\/]cli[\\/].*\.ts$/ }, ({ path }) => {
      const modules = [];
      const text = readFileSync(path, 'utf8').replace(ON_DEMAND, (_, name) => `onDemand${modules.push(name)}`);
      const imports = modules.map((name, i) => `import * as onDemand${i + 1} from '${name}';`).join(' ');
      // esbuild takes a file without exports for a CommonJS module, and puts each module that it imports into a function.
      return { contents: text.replace(/^(#!.*\n)?/, `$1${imports} export {};`), loader: 'ts' };
    }),
};

/** The thread of the relay loads this library from a file: src/input/fetch/relay/index.ts. */
const socksAsFile = {
  name: 'socks as a file',
  setup: (build) =>
    build.onLoad({ filter: /[\\/]relay[\\/]index\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace("require.resolve('socks')", '`${__dirname}/socks.js`'),
      loader: 'ts',
    })),
};

/** Jest runs code in a `vm` context, where each read of a global is a call into C++. A constant is read in no time. */
const BOUND_GLOBALS =
  'const { Array, Infinity, Int32Array, JSON, Map, Math, Number, Object, Set, String, Uint8Array } = globalThis;';

/** @type {import('esbuild').BuildOptions} */
const OPTIONS = {
  absWorkingDir: ROOT,
  outdir: 'lib',
  outbase: 'src',
  bundle: true,
  platform: 'node',
  target: 'node26',
  external: ['cdk8s'],
  define: { CODE_DIGEST: JSON.stringify(DIGEST), MODEL_DIGEST: JSON.stringify(modelDigest()) },
  plugins: [loadAtOnce, socksAsFile],
  legalComments: 'none',
  metafile: true,
  write: false,
};

/** jsii's compiler gives each exported class its name and version, by which the other languages know its objects. */
const { name: PACKAGE, version: VERSION } = require('../package.json');
const JSII_TYPES = `for (const [name, type] of Object.entries(module.exports)) {
  if (typeof type !== 'function') continue;
  Object.defineProperty(type, 'name', { value: name });
  const value = { fqn: '${PACKAGE}.' + name, version: '${VERSION}' };
  Object.defineProperty(type, Symbol.for('jsii.rtti'), { value, configurable: true, enumerable: true, writable: true });
}`;

/** The constructs load the prover on first use: src/constructs/proof/prover.ts. */
const withoutProver = {
  name: 'without the prover',
  setup: (build) => build.onResolve({ filter: /^[./]+\/library$/ }, () => ({ path: './library', external: true })),
};

/** The files to write: their paths in the package, and their text. */
async function bundles() {
  const results = await Promise.all([
    // What the command line and the other entry points have in common becomes lib/prover.js. esbuild can only split
    // ES modules.
    esbuild.build({
      ...OPTIONS,
      entryPoints: ['src/cli/command-line.ts', 'src/library/index.ts'],
      format: 'esm',
      splitting: true,
      chunkNames: 'prover',
    }),
    esbuild.build({ ...OPTIONS, entryPoints: ['src/cli/index.ts'], format: 'cjs' }),
    // Its comments are not ASCII.
    esbuild.build({
      ...OPTIONS,
      entryPoints: [{ in: 'socks', out: 'cli/socks' }],
      format: 'cjs',
      minifyWhitespace: true,
    }),
    // For adopt: src/cli/constructs.ts.
    esbuild.build({ ...OPTIONS, entryPoints: ['src/constructs/kplus.ts'], format: 'cjs', packages: 'external' }),
    esbuild.build({
      ...OPTIONS,
      entryPoints: ['src/index.ts'],
      format: 'cjs',
      external: ['cdk8s', 'cdk8s-plus-28', 'constructs'],
      plugins: [withoutProver],
      footer: { js: JSII_TYPES },
    }),
  ]);
  const files = results.flatMap(({ outputFiles, metafile }) =>
    outputFiles.map(({ path, text }) => {
      const name = relative(ROOT, path).replaceAll('\\', '/');
      // A second pass over CommonJS drops the list of exports, which Node.js needs for `import { Engine } from`.
      const code = name === 'lib/index.js' ? text : toCommonJs(text);
      return { name, text: code + notices(Object.keys(metafile.outputs[name].inputs)) };
    }),
  );
  const digest = createHash('sha256').update(JSON.stringify(files)).digest('hex');
  return files.map(({ name, text }) => ({ name, text: text.replaceAll(DIGEST, digest) }));
}

function toCommonJs(text) {
  const options = { format: 'cjs', platform: 'node', target: OPTIONS.target, banner: BOUND_GLOBALS };
  return esbuild.transformSync(text, options).code;
}

/** The licences of the dependencies in a bundle, which require their text in every copy. */
function notices(inputs) {
  const packages = new Set(inputs.flatMap((path) => /^node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(path)?.[1] ?? []));
  return [...packages]
    .sort()
    .map((name) => `/*! ${name}\n${licenceOf(join(ROOT, 'node_modules', name))}\n*/\n`)
    .join('');
}

function licenceOf(folder) {
  const file = readdirSync(folder).find((name) => name.startsWith('LICENSE'));
  return readFileSync(join(folder, file), 'utf8').trim();
}

/** Removes the modules and types that no entry point of the package loads: the bundles have their code. */
function removeUnused(folder) {
  const used = new Set();
  const visit = (file) => {
    if (used.has(file) || !existsSync(file)) return;
    used.add(file);
    const [ending] = /(\.d)?\.m?[jt]s$/.exec(file);
    for (const [, name] of readFileSync(file, 'utf8').matchAll(
      /(?:\bfrom |\bimport |\b(?:require|import)\()['"](\.[^'"]*)['"]/g,
    )) {
      const target = resolve(dirname(file), name.replace(/\.m?js$/, ''));
      const type = ending.replace('m', '');
      visit(existsSync(target + type) ? target + type : join(target, `index${type}`));
    }
  };
  const lib = join(folder, 'lib');
  for (const entry of [
    'index',
    'jest/index',
    'plugin/index',
    'library/index',
    'cli/index',
    'cli/command-line',
    'cli/socks',
    'constructs/kplus',
  ])
    visit(join(lib, `${entry}.js`));
  for (const entry of ['index', 'jest/index', 'plugin/index']) visit(join(lib, `${entry}.d.ts`));
  for (const name of readdirSync(lib, { recursive: true })) {
    const file = join(lib, name);
    if (/\.(js|d\.ts)$/.test(name) && !used.has(file)) rmSync(file);
  }
}

function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

async function main([folder = ROOT]) {
  for (const { name, text } of await bundles()) write(join(folder, name), text);
  // npm makes commands executable when it installs them, but the installers of the other languages do not.
  chmodSync(join(folder, 'lib/cli/index.js'), 0o755);
  copyFileSync(join(__dirname, 'any-release.d.ts'), join(folder, 'lib/constructs/kplus.d.ts'));
  removeUnused(folder);
  for (const [name, text] of Object.entries(commentedScripts())) write(join(folder, 'lib/scripts', name), text);
}

void main(process.argv.slice(2));
