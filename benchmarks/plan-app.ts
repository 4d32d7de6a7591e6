import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { type Run, timed } from './processor-time';
import { median, table } from './table';

/** `npm run bench -- plan-app`: `plan` of a cdk8s app with this compiled clone, beside one synthesis of the app. */

const CLONE = join(__dirname, '..');
const ROUNDS = 5;
/** The command of `cdk8s init typescript-app`. */
const SYNTHESIS = ['npx', 'ts-node', 'main.ts'];

const app = (version: string): string => `import { App, Chart, Size } from 'cdk8s';
import { Engine, StatefulDatabase } from ${JSON.stringify(join(CLONE, 'lib'))};

const app = new App();
new StatefulDatabase(new Chart(app, 'shop'), 'db', {
  engine: Engine.postgresql({ version: '${version}' }),
  replicas: 3,
  storage: Size.gibibytes(10),
});
app.synth();
`;

function writeProject(folder: string): void {
  const compilerOptions = { module: 'commonjs', target: 'es2020', strict: true, types: ['node'] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'cdk8s.yaml'), `app: ${SYNTHESIS.join(' ')}`);
  writeFileSync(join(folder, '.gitignore'), 'dist\nnode_modules\n');
  writeFileSync(join(folder, 'main.ts'), app('17.10'));
  symlinkSync(join(CLONE, 'node_modules'), join(folder, 'node_modules'));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=Bench', '-c', 'user.email=bench@example.com', ...args], { cwd: folder });
  git('init', '-q');
  git('add', '-A');
  git('commit', '-qm', 'old');
  writeFileSync(join(folder, 'main.ts'), app('17.11'));
}

const row = (name: string, runs: readonly Run[]): string[] => [
  name,
  median(runs.map(({ elapsed }) => elapsed)).toFixed(2),
  median(runs.map(({ seconds }) => seconds)).toFixed(2),
];

const project = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-bench-'));
try {
  writeProject(project);
  const syntheses: Run[] = [];
  const plans: Run[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    syntheses.push(timed(project, 'env', ...SYNTHESIS));
    plans.push(timed(project, process.execPath, join(CLONE, 'lib/cli/index.js'), 'plan', 'HEAD'));
  }
  console.log(
    table([['', 'seconds waited', 'processor seconds'], row('one synthesis', syntheses), row('plan', plans)]),
  );
} finally {
  rmSync(project, { recursive: true });
}
