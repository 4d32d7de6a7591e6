import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pack, project, ROOT } from './packed';
import { run, succeed } from './shell';
import { installTools } from '../../projenrc/tools';
import { blocksOf } from '../docs/page';

/**
 * Goal: the package works in a project of `cdk8s init`. That command downloads schemas from GitHub, so the project is
 * made of its template, with the packages that it installs.
 */
const TEMPLATE = join(installTools('cdk8s'), 'cdk8s-cli/templates/typescript-app');
const PACKAGES = [
  'cdk8s',
  'constructs',
  'cdk8s-plus-33',
  '@types/node@14',
  '@types/jest@29',
  'jest@29',
  'ts-jest@29',
  'typescript@5.9',
];

const folder = project([pack(), ...PACKAGES]);
for (const file of ['tsconfig.json', 'jest.config.js']) copyFileSync(join(TEMPLATE, file), join(folder, file));
const program = (name: string): string => join(folder, 'node_modules/.bin', name);

const TUTORIAL = readFileSync(join(ROOT, 'docs/tutorials/first-database.md'), 'utf8');
const MAIN = blocksOf(TUTORIAL)
  .filter(({ language }) => language === 'typescript')
  .at(-1)!.text;

const WITH_33 = MAIN.replace('cdk8s-plus-28', 'cdk8s-plus-33');

function errorsOf(statements: string): string {
  const start = `import { App, Chart, Size } from 'cdk8s';
    import * as plus from 'cdk8s-plus-33';
    import type * as own from 'cdk8s-plus-28';
    import { AnyRelease, Backups, Engine, StatefulDatabase, StatefulDatabaseProps } from 'cdk8s-stateful';
    const chart = new Chart(new App(), 'shop');
    const node = plus.Node.tainted(plus.NodeTaintQuery.is('dedicated', 'databases'));
    const props: StatefulDatabaseProps = {
      engine: Engine.etcd({ version: '3.7.1' }),
      replicas: 1,
      storage: Size.gibibytes(1),
      clients: [new plus.Deployment(chart, 'api')],
      serviceAccount: new plus.ServiceAccount(chart, 'account'),
      backups: Backups.toClaim(new plus.PersistentVolumeClaim(chart, 'backups'), { scheduling: { tolerate: node } }),
    };
    const { workload } = new StatefulDatabase(chart, 'db', props);
    const volume = plus.Volume.fromEmptyDir(chart, 'volume', 'files');`;
  writeFileSync(join(folder, 'types.ts'), `${start}\n${statements}\n`);
  const options = '--noEmit --strict --exactOptionalPropertyTypes --skipLibCheck --module node16 types.ts';
  const { stdout } = run(program('tsc'), options.split(' '), folder);
  rmSync(join(folder, 'types.ts'));
  return stdout;
}

test('clients, PVCs, service accounts and nodes of cdk8s-plus-33 compile, and can be read as those of 28', () => {
  const statements = `workload.scheduling.tolerate(node);
    workload.scheduling.attract(plus.Node.labeled(plus.NodeLabelQuery.is('disk', 'fast')));
    const read: [own.INetworkPolicyPeer[], own.IPersistentVolumeClaim, own.IServiceAccount, own.TaintedNode, own.Workload] =
      [props.clients!, props.backup!.claim, props.serviceAccount!, props.backup!.scheduling!.tolerate!, workload];`;
  expect(errorsOf(statements)).toBe('');
});

test('a Volume of cdk8s-plus-33 gives the error that the page quotes, and AnyRelease.of removes it', () => {
  expect(errorsOf('workload.addVolume(volume);')).toContain('Types have separate declarations of a private property');
  expect(errorsOf('workload.addVolume(AnyRelease.of(volume));')).toBe('');
});

test('the program of the tutorial, with cdk8s-plus-33, compiles and is proved', () => {
  writeFileSync(join(folder, 'main.ts'), `${WITH_33}export { chart as shop };\n`);
  writeFileSync(
    join(folder, 'main.test.ts'),
    "import 'cdk8s-stateful/jest';\nimport { shop } from './main';\ntest('proved', () => expect(shop).toBeProved());\n",
  );
  succeed(program('tsc'), ['--build'], folder);
  succeed(process.execPath, ['main.js'], folder);
  expect(succeed(program('cdk8s-stateful'), ['prove', 'dist'], folder)).toMatch(/^orders: PASSED/);
  succeed(program('jest'), [], folder);
});
