import { readdirSync } from 'fs';
import { basename, dirname, join } from 'path';
import { APPS } from '../../examples/apps';
import { proofsOfApps, refutedRules } from '../../examples/proof';
import { exampleFiles } from '../../projenrc/example-files';
import { read } from '../../projenrc/files';

const files = APPS.map(({ name, app }) => ({ path: `${name}/app.k8s.yaml`, text: app.synthYaml() }));
const sets = proofsOfApps(files).flatMap((report) => report.sets);

test.each(Object.entries(exampleFiles()))('%s is up to date: `npm run generate -- examples`', (path, text) => {
  expect(read(path)).toBe(text);
});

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
