// Builds the command line from this checkout, so that its version is that of the action, job, hook or image:
//
//   node integrations/build.mjs FOLDER      writes FOLDER/lib/cli/index.js, and FOLDER/lib/prepare.js for job.mjs
//
// It installs only the bundler and the bundled dependencies, in the versions of package-lock.json, and runs no script of them.
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SOURCES = ['src', 'projenrc', 'tsconfig.json'];
/** `explain` prints these pages. */
const PAGES = 'docs/reference/guarantees';

const read = (file) => JSON.parse(readFileSync(join(ROOT, file), 'utf8'));

/** The entries of the lock file for these packages and all that they depend on. */
function locked(names, packages) {
  const paths = new Set(names.map((name) => `node_modules/${name}`));
  for (const path of paths) {
    for (const name of Object.keys({ ...packages[path].dependencies, ...packages[path].optionalDependencies })) {
      const found = [`${path}/node_modules/${name}`, `node_modules/${name}`].find((each) => each in packages);
      if (found !== undefined) paths.add(found);
    }
  }
  // npm leaves out development packages if NODE_ENV is production.
  return Object.fromEntries([...paths].map((path) => [path, { ...packages[path], dev: undefined }]));
}

const folder = resolve(process.argv[2]);
const { name, version } = read('package.json');
const { packages } = read('package-lock.json');
const names = ['esbuild', 'commander', 'fastest-levenshtein', 'js-yaml', 're2js', 'socks'];
const dependencies = Object.fromEntries(names.map((each) => [each, packages[`node_modules/${each}`].version]));
const manifest = { name, version, dependencies };

mkdirSync(folder, { recursive: true });
for (const path of [...SOURCES, PAGES]) {
  cpSync(join(ROOT, path), join(folder, path), { recursive: true, filter: (from) => !from.endsWith('node_modules') });
}
writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
writeFileSync(
  join(folder, 'package-lock.json'),
  JSON.stringify({ name, version, lockfileVersion: 3, packages: { '': manifest, ...locked(names, packages) } }),
);
execSync('npm ci --ignore-scripts --no-audit --no-fund --loglevel=error', { cwd: folder, stdio: 'inherit' });
execFileSync(process.execPath, [join(folder, 'projenrc', 'bundle.js')], { stdio: 'inherit' });
execSync('npx --no -- esbuild src/input/cdk8s/prepare.ts --bundle --platform=node --outdir=lib --log-level=error', {
  cwd: folder,
  stdio: 'inherit',
});
for (const path of [...SOURCES, 'node_modules', 'package-lock.json']) rmSync(join(folder, path), { recursive: true });
