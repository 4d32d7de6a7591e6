/** Goal: the code of the page runs, and its table says which engines have `addDatabase`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size, Testing } from 'cdk8s';
import * as library from '../../src';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';

const PAGE = readFileSync(join(__dirname, '../../docs/how-to/declare-databases-and-roles.md'), 'utf8');

test('the code of the page declares the Secrets that its text names', () => {
  const names = { ...library, Size, chart: Testing.chart() };
  const code = [...PAGE.matchAll(/```typescript\n([^]*?)```/g)].map(([, block]) => block).join('');
  new Function(...Object.keys(names), code)(...Object.values(names));
  const { rules } = Testing.synth(names.chart).find(({ kind }) => kind === 'Role');
  expect(rules[0].resourceNames).toEqual(expect.arrayContaining(['orders-accounts', 'orders-credentials', 'orders-login-reports', 'orders-login-stock.v2']));
});

test.each(ENGINES)('the table is right about addDatabase of $title', (descriptor) => {
  const rows = PAGE.split('\n').map(line => line.split(' | ')).filter(([engines]) => engines.startsWith('| ') && engines.includes(descriptor.title));
  const props = { engine: engineOf(descriptor), replicas: 3, storage: Size.gibibytes(1), ...secretsOf(descriptor) };
  const declare = () => new library.StatefulDatabase(Testing.chart(), 'db', props).addDatabase('shop');
  expect(rows).toHaveLength(1);
  if (rows[0][1].startsWith('yes')) expect(declare).not.toThrow();
  else expect(declare).toThrow('cannot apply databases and roles');
});
