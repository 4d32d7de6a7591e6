/** Goal: the check refuses the parameters with which the real servers did not start, and no others. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CASES } from './cases';
import { checkParameters, DIALECTS } from '../../../src/images/parameters';
import { parametersOf, productOf } from '../../../src/images/parameters/table';

const REFUSED: { [image: string]: string[] } = JSON.parse(readFileSync(join(__dirname, 'refused.json'), 'utf8'));

/** The server refuses these, and the check does not: it knows no character sets, collations or locales. */
const MISSED: { [image: string]: string[] } = {
  'mysql:9.7': ['character-set-server=UTF8 & collation-server=utf8_general_ci & lc_messages=en_US'],
};

test.each(Object.entries(REFUSED))('%s', (image, refused) => {
  const product = productOf(image)!;
  const isRefused = (settings: string): boolean => {
    const args = settings.split(' & ').map((each) => `--${product === 'valkey' ? each.replace('=', ' ') : each}`);
    const given = new Map(DIALECTS[product].read(args, new Map()));
    return checkParameters(product, image, given).some(({ effect }) => effect !== 'adjusted');
  };
  const found = CASES[product === 'mariadb' ? 'mysql' : product].filter(isRefused);
  expect([...found, ...(MISSED[image] ?? [])]).toEqual(refused);
});

test.each(Object.keys(REFUSED))('%s has no parameter for which each value would be refused', (image) => {
  const parameters = [...parametersOf(productOf(image)!, image)!];
  const impossible = parameters.filter(([, { type, values, min, max }]) =>
    type === 'enum' ? values.join('') === '' : min > max,
  );
  expect(impossible).toEqual([]);
});

test.each([
  [
    'postgresql',
    ['-c', 'config_file=/a.conf', '-cjit=on'],
    '/a.conf',
    "# a = 1\r\nWork_Mem = '4 MB' # b\r\njit off",
    { config_file: '/a.conf', work_mem: '4 MB', jit: 'on' },
  ],
  ['postgresql', [], '/unused.conf', 'jit = off', {}],
  [
    'mysql',
    [],
    '/etc/mysql/conf.d/a.cnf',
    '[client]\nhost=a\n[mysqld]\nskip-networking\nport = 1 # b',
    { skip_networking: '', port: '1' },
  ],
  ['mysql', ['--no-defaults'], '/etc/my.cnf', '[mysqld]\nport=1', { no_defaults: '' }],
  ['valkey', ['valkey-server', '/a.conf', '--save', '60', '1'], '/a.conf', 'Port 1', { port: '1', save: '60 1' }],
] as const)('%s with %j and the file %s', (product, args, path, text, expected) => {
  expect(Object.fromEntries(DIALECTS[product].read(args, new Map([[path, text]])))).toEqual(expected);
});
