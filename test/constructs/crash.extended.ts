/** Goal: a program that throws prints its warnings first, and a program that ends prints them once. */
import { spawnSync } from 'child_process';
import { join } from 'path';

function errorsOf(props: string): string {
  const program = `const { Size, Testing } = require('cdk8s');
    const { Credentials, Engine, StatefulDatabase } = require('./src');
    const engine = Engine.postgresql({ version: '17' });
    new StatefulDatabase(Testing.chart(), 'db', { engine, replicas: 3, storage: Size.gibibytes(1), ${props} });`;
  const env = { PATH: process.env.PATH, TS_NODE_PROJECT: 'test/tsconfig.json' };
  const args = ['-r', 'ts-node/register/transpile-only', '-e', program];
  return spawnSync(process.execPath, args, { cwd: join(__dirname, '../..'), env, encoding: 'utf8' }).stderr;
}

test('a program without defaults reads that before its error', () => {
  expect(errorsOf('')).toMatch(/^Warning: test\/db: defaults is not set: .*Defaults\.V1_7.*\n[^]*has no credentials/);
});

test('without an error, the warning stands once', () => {
  expect(errorsOf('credentials: Credentials.generated()').match(/defaults is not set/g)).toHaveLength(1);
});
