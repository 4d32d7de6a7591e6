/** Goal: a new engine or feature cannot leave out a file that src/README.md names for it. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ENGINES } from '.';
import { engineOf } from './shared/descriptor';
import { Engine } from '../../src';
import { BuiltInEngine } from '../../src/constructs/toolkit/base/built-in-engine';
import { engineOf as factsOf } from '../../src/images';

const ROOT = join(__dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const NAMES = Object.getOwnPropertyNames(Engine).filter((name) => typeof Reflect.get(Engine, name) === 'function');

test('each method of Engine has a descriptor', () => {
  expect([...NAMES].sort()).toEqual([...ENGINES.map(({ name }) => name), 'custom', 'redis'].sort());
});

test.each(ENGINES)('$name has a profile, facts about its image, and stored proofs', (descriptor) => {
  const engine = engineOf(descriptor);
  expect(engine).toBeInstanceOf(BuiltInEngine);
  expect((engine as BuiltInEngine).profile.backups.method !== 'none').toBe(descriptor.hasBackups ?? true);
  expect(factsOf({ name: '', image: engine.image })).toBeDefined();
  expect(read('projenrc/construct-variants.ts')).toContain(`Engine.${descriptor.name}(`);
});

// No package has a server of ClickHouse.
test.each(ENGINES.filter(({ name }) => name !== 'clickhouse'))(
  '$name has the files to run on nodes',
  ({ name, applications }) => {
    const own = ['images.ts', 'target.ts', 'engine.suite.ts', 'disasters.suite.ts'];
    expect(own.filter((file) => !existsSync(join(__dirname, name, file)))).toEqual([]);
    const lists = ['engines/targets.ts', 'engines/shared/servers.ts', 'fixture/client/store.go'];
    const volumes = read('test/updates/alpha-engines.suite.ts') + read('test/updates/beta-engines.suite.ts');
    expect(volumes).toContain(`/${name}/target`);
    if (applications) lists.push('fixture/client/connection.go');
    expect(lists.filter((file) => !read(`test/${file}`).includes(name))).toEqual([]);
  },
);
