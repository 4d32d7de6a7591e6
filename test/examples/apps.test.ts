import { readdirSync } from 'fs';
import { basename, dirname, join } from 'path';
import { file } from './files';
import { APPS } from '../../examples/apps';
import { proofOf, refutedRules } from '../../examples/proof';

const sets = proofOf(APPS.map(({ name }) => file(`${name}/expected.yaml`))).sets;

test.each(APPS)(
  '$name synthesizes expected.yaml (after an intended change: npm run generate -- examples)',
  ({ name, app }) => {
    expect(app.synthYaml()).toBe(file(`${name}/expected.yaml`).text);
  },
);

test.each(APPS)('$name is proved without warnings, and has only the expected limits', ({ name, limits = [] }) => {
  const own = sets.filter(({ where }) => dirname(where.file) === name);
  expect(own.length).toBeGreaterThan(0);
  expect(own.map(({ verdict }) => verdict)).toEqual(own.map(() => 'PROVED'));
  expect(refutedRules(own, 'error')).toEqual([]);
  expect(refutedRules(own, 'limit')).toEqual(limits);
  expect(refutedRules(own, 'question')).toEqual([]);
  expect(refutedRules(own, 'warning')).toEqual([]);
});

test('APPS lists every example folder that has an app, but the one of shop.test.ts', () => {
  const paths = readdirSync(join(__dirname, '../../examples'), { recursive: true, encoding: 'utf8' });
  const folders = paths.filter((path) => basename(path) === 'main.ts').map(dirname);
  expect(folders.filter((name) => name !== 'shop').sort()).toEqual(APPS.map(({ name }) => name).sort());
});
