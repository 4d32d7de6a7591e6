/** Goal: a program that throws prints its warnings first, and a program that ends prints them once. */
import { spawnSync } from 'child_process';
import { join } from 'path';

/** Metrics without readers get a warning. */
function errorsOf(replicas: number): string {
  const program = `const { Size, Testing } = require('cdk8s');
    const { Engine, StatefulDatabase } = require('./src');
    const chart = Testing.chart();
    const props = { engine: Engine.postgresql({ version: '17' }), storage: Size.gibibytes(1) };
    new StatefulDatabase(chart, 'first', { ...props, replicas: 1, metrics: true });
    new StatefulDatabase(chart, 'second', { ...props, replicas: ${replicas} });`;
  const env = { PATH: process.env.PATH, TS_NODE_PROJECT: 'test/tsconfig.json' };
  const args = ['-r', 'ts-node/register/transpile-only', '-e', program];
  return spawnSync(process.execPath, args, { cwd: join(__dirname, '../..'), env, encoding: 'utf8' }).stderr;
}

test('a warning comes before the error', () => {
  expect(errorsOf(-1)).toMatch(/^Warning: test\/first: there are metrics[^]*test\/second: .*replicas/);
});

test('without an error, the warning stands once', () => {
  expect(errorsOf(1).match(/there are metrics/g)).toHaveLength(1);
});
