import { readdirSync } from 'fs';
import { join } from 'path';

const COMMANDS = readdirSync(join(__dirname, '../../src/cli/commands')).flatMap(
  (file) => /^(.+)-command\.ts$/.exec(file)?.[1] ?? [],
);

/** The commands whose modules a run loads, and `core` where it loads the prover. */
function loadedBy(...args: string[]): string[] {
  const loaded: string[] = [];
  jest.isolateModules(() => {
    for (const name of COMMANDS) {
      jest.doMock(`../../src/cli/commands/${name}-command`, () => {
        loaded.push(name);
        return { [`${name}Command`]: () => 0 };
      });
    }
    const { run } = jest.requireActual<typeof import('../../src/cli/program')>('../../src/cli/program');
    const core = () => {
      loaded.push('core');
      return { scenarios: [], guarantees: [] } as never;
    };
    const terminal = { out: () => undefined, error: () => undefined } as never;
    expect(run(args, core, terminal, '1.2.3')).toBe(0);
  });
  return loaded;
}

test('every command is loaded only when it is chosen', () => {
  expect(COMMANDS).toHaveLength(9);
  expect(loadedBy('--help')).toEqual([]);
  for (const name of COMMANDS) expect(loadedBy(name, 'a', 'b').filter((each) => each !== 'core')).toEqual([name]);
});

test.each(['merge', 'verify', 'diagnose'])('%s does not load the prover', (name) => {
  expect(loadedBy(name, 'a')).toEqual([name]);
});
