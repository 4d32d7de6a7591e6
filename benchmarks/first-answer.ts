import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, resolve } from 'path';
import { timed } from './processor-time';
import { median, table } from './table';

/**
 * `npm run bench -- first-answer [PACKAGE...]`: the processor time until the first answer, of compiled packages (default: this
 * clone). Each run has an empty cache, as on a new machine or in CI.
 */

const ROOT = join(__dirname, '..');
const ROUNDS = 5;

const [service, set] = readFileSync(join(ROOT, 'examples/web/by-hand.yaml'), 'utf8').split('---\n');
const ORDINARY = `${service}---\n${set}`;
const FILES = {
  'known.yaml': ORDINARY,
  // Of a set with both of these fields, only the windows come with the package.
  'unknown.yaml': ORDINARY.replace(
    'replicas: 3',
    'replicas: 3\n  minReadySeconds: 10\n  updateStrategy: {type: RollingUpdate}',
  ),
  'changed.yaml': ORDINARY.replace('nginx:1.21', 'nginx:1.22'),
};

/** Writes the processor time of a first proof, with the import of the matchers, and of a second set of its kind. */
const testOf = (packageFolder: string, file: string): string => `
const { readFileSync, writeFileSync } = require('fs');
const yaml = readFileSync('${file}', 'utf8');
const seconds = (run) => {
  const before = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
};
test('proofs', () => writeFileSync('seconds.json', JSON.stringify([
  seconds(() => { require(${JSON.stringify(join(packageFolder, 'lib/jest'))}); expect(yaml).toBeProved(); }),
  seconds(() => expect(yaml.replaceAll('name: web', 'name: other')).toBeProved()),
])));
`;

/** A program with one PostgreSQL of three servers. Release 1.7.0, with which it is compared, needs `defaults`. */
const appOf = (packageFolder: string, proves: boolean): string => `
const { App, Chart, Size } = require(${JSON.stringify(require.resolve('cdk8s', { paths: [packageFolder] }))});
const { Defaults, Engine, Proof, StatefulDatabase } = require(${JSON.stringify(join(packageFolder, 'lib'))});
const app = new App();
const engine = Engine.postgresql({ version: '17' });
new StatefulDatabase(new Chart(app, 'shop'), 'db', { engine, replicas: 3, storage: Size.gibibytes(10), defaults: Defaults.V1_7 });
${proves ? 'Proof.inSynth(app);' : ''}
app.synth();
`;

/** A PostgreSQL with both guards and two stated guarantees. */
const guardedAppOf = (packageFolder: string): string => `
const { App, Chart, Size } = require(${JSON.stringify(require.resolve('cdk8s', { paths: [packageFolder] }))});
const { Defaults, Engine, Guarantee, GuardPolicies, StatefulDatabase } = require(${JSON.stringify(join(packageFolder, 'lib'))});
const app = new App();
const db = new StatefulDatabase(new Chart(app, 'shop', { namespace: 'shop' }), 'db', {
  defaults: Defaults.V1_7,
  engine: Engine.postgresql({ version: '17' }),
  replicas: 3,
  storage: Size.gibibytes(10),
  guards: { order: true, deletionProtection: true },
});
db.require(Guarantee.atLeastReady(2), Guarantee.keepsVolumes());
new GuardPolicies(new Chart(app, 'platform'), 'guards');
app.synth();
`;

function round(packageFolder: string): Map<string, number> {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-bench-'));
  let runs = 0;
  const node = (...args: string[]): number =>
    timed(folder, 'env', '-u', 'CI', `XDG_CACHE_HOME=${join(folder, `cache-${runs++}`)}`, process.execPath, ...args)
      .seconds;
  const command = (...args: string[]): number => node(join(packageFolder, 'lib/cli/index.js'), ...args);
  const inJest = (file: string): [first: number, later: number] => {
    writeFileSync(join(folder, 'proofs.test.js'), testOf(packageFolder, file));
    node(require.resolve('jest/bin/jest'), '--config', '{"transform":{}}');
    return JSON.parse(readFileSync(join(folder, 'seconds.json'), 'utf8'));
  };
  try {
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
    node('-e', guardedAppOf(packageFolder));
    const [first, later] = inJest('known.yaml');
    return new Map([
      ['node -e 0', node('-e', '0')],
      ['prove, a known kind', command('prove', 'known.yaml')],
      ['prove, another kind', command('prove', 'unknown.yaml')],
      ['prove, a guarded PostgreSQL', command('prove', 'dist')],
      ['plan, a new image', command('plan', 'known.yaml', 'changed.yaml')],
      ['jest, the first proof of a known kind', first],
      ['jest, the first proof of another kind', inJest('unknown.yaml')[0]],
      ['jest, a later proof', later],
      ['synthesis of a database', node('-e', appOf(packageFolder, false))],
      ['the same with Proof.inSynth', node('-e', appOf(packageFolder, true))],
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const packages = process.argv.length > 2 ? process.argv.slice(2) : ['.'];
const rounds = Array.from({ length: ROUNDS }, () => packages.map((folder) => round(resolve(folder))));
console.log(
  table([
    [`CPU seconds, median of ${ROUNDS}`, ...packages],
    ...[...rounds[0][0].keys()].map((name) => [
      name,
      ...packages.map((_, n) => median(rounds.map((each) => each[n].get(name)!)).toFixed(2)),
    ]),
  ]),
);
