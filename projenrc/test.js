// `npm test`: jest, on code that the native compiler has compiled in seconds (test/jest-transform.js).
const { spawnSync } = require('child_process');
const { mkdtempSync, rmSync } = require('fs');
const { tmpdir } = require('os');
const { join } = require('path');
require('./embed');
const { transform } = require('../jest.config.json');

// The package `typescript`, which ts-node and some tests need, has a `tsc`, too.
const TSC = [
  'node_modules/typescript-native/bin/tsc',
  '-p',
  'test',
  '--noCheck',
  '--noEmit',
  'false',
  '--declaration',
  'false',
  '--sourceMap',
];
const V8 = [
  // The tests allocate much and keep little, so a larger young generation saves collections.
  '--max-semi-space-size=64',
  // Each file runs all modules anew: keep their bytecode.
  '--no-flush-bytecode',
  // Jest has a worker on each processor, so none is free for further threads of the collector.
  '--single-threaded-gc',
];
const JEST = [
  ...V8,
  'node_modules/jest/bin/jest.js',
  '--env=<rootDir>/test/jest-environment.js',
  `--transform=${JSON.stringify({ '\\.tsx?$': '<rootDir>/test/jest-transform.js', ...transform })}`,
  '--reporters=default',
  '--reporters=<rootDir>/test/known-fault-reporter.js',
  '--ci',
];

function succeeds(args, env = {}) {
  const options = { cwd: join(__dirname, '..'), stdio: 'inherit', env: { ...process.env, ...env } };
  return spawnSync(process.execPath, args, options).status === 0;
}

/** Without arguments, it leaves the slowest files to the part `slow`. */
function selection(args) {
  if (args.length > 0) return args;
  return require('./slow-tests.json').map((path) => `--testPathIgnorePatterns=/test/${path}`);
}

const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-compiled-'));
const isPassed =
  succeeds([...TSC, '--outDir', folder]) &&
  succeeds([...JEST, ...selection(process.argv.slice(2))], { PRECOMPILED: folder });
rmSync(folder, { recursive: true, force: true });
if (!isPassed) process.exitCode = 1;
