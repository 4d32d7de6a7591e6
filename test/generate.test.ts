import { spawnSync } from 'child_process';
import { ROOT } from '../projenrc/files';

const GENERATE = [require.resolve('ts-node/dist/bin.js'), '-T', '-P', 'test/tsconfig.json', 'projenrc/generate.ts'];

test('`npm run generate` refuses a second name, whose files it would not write', () => {
  const args = [...GENERATE, 'scripts', 'record'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' });
  expect(stderr).toContain('scripts takes no arguments');
  expect(status).toBe(1);
});
