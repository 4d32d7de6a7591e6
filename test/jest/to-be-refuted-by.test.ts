import { writeFileSync } from 'fs';
import { join } from 'path';
import { Chart, Include, Testing } from 'cdk8s';
import { timeline } from '../../src/jest';
import { readProvable } from '../../src/library/charts';
import { prove } from '../../src/prove';
import { STATEFUL_SET, temporaryFolder } from '../cli/fake';

// The real prover, with input that takes no time.
const MAJORITY = STATEFUL_SET.replace(
  '  name: web\n',
  '  name: web\n  annotations: { cdk8s-stateful/readiness: majority }\n',
);

function tokenOf(text: string): string {
  const { sets } = prove(readProvable(text).input, { scenarios: ['bootstrap'], guarantees: ['boot/completes'] });
  return sets.flatMap(({ cells }) => cells).find(({ scenario }) => scenario === 'bootstrap')!.counterexample!.token!;
}

const TOKEN = tokenOf(MAJORITY);
const folder = temporaryFolder();

test('passes where the run is still a counterexample, and with not where it is gone', () => {
  expect(MAJORITY).toBeRefutedBy(TOKEN);
  expect(STATEFUL_SET).not.toBeRefutedBy(TOKEN);
});

test('fails with the run, as the command line shows it', () => {
  expect(() => expect(MAJORITY).not.toBeRefutedBy(TOKEN)).toThrow(
    /expected the run of this token to be gone\n\nStatefulSet default\/web, scenario bootstrap[^]*the run of this token breaks boot\/completes\n\n {5}0 /,
  );
  expect(() => expect(STATEFUL_SET).toBeRefutedBy(TOKEN)).toThrow(
    /expected the run of this token to be a counterexample\n\n[^]*the run of this token is still possible, but it no longer breaks boot\/completes\n/,
  );
});

test('a token that is none, or not for the set, makes no test green', () => {
  const cut = TOKEN.slice(0, -1);
  expect(() => expect(MAJORITY).not.toBeRefutedBy(cut)).toThrow('the token is mistyped or cut off');
  expect(() => expect(MAJORITY).toBeRefutedBy(cut)).toThrow('the token is mistyped or cut off');
  expect(() => expect(MAJORITY).not.toBeRefutedBy(TOKEN, { set: 'db' })).toThrow(
    'unknown StatefulSet db; known are default/web',
  );
});

test('takes a chart, and the cluster to ask about', () => {
  writeFileSync(join(folder(), 'web.yaml'), MAJORITY);
  const chart = new Chart(Testing.app(), 'shop');
  new Include(chart, 'web', { url: join(folder(), 'web.yaml') });
  expect(chart).toBeRefutedBy(TOKEN, { set: 'web' });
  expect(() => expect(chart).not.toBeRefutedBy(TOKEN, { kubernetes: '1.33' })).toThrow('Kubernetes 1.33.13');
  expect(() => expect(chart).toBeRefutedBy(TOKEN, { kubernetes: '1.3' })).toThrow('unknown version of Kubernetes 1.3');
});

describe('where two namespaces have a set of one name', () => {
  const within = (namespace: string, text: string) =>
    text.replace('  name: web\n', `  name: web\n  namespace: ${namespace}\n`);
  const both = (safe: string, fast: string) => `${within('safe', safe)}---\n${within('fast', fast)}`;
  const LARGER = MAJORITY.replace('  replicas: 3\n', '  replicas: 4\n');

  test('the namespace tells them apart', () => {
    const text = both(STATEFUL_SET, MAJORITY);
    expect(text).toBeRefutedBy(TOKEN, { set: 'fast/web' });
    expect(text).not.toBeRefutedBy(TOKEN, { set: 'safe/web' });
    expect(timeline(text, 'bootstrap', 'fast/web')).toContain('replay fast/web bootstrap');
    expect(() => timeline(text, 'bootstrap', 'web')).toThrow(
      'there is more than one StatefulSet: name one as `set`; known are safe/web, fast/web',
    );
  });

  test('the name alone means the set that the token was made for', () => {
    expect(both(STATEFUL_SET, MAJORITY)).toBeRefutedBy(TOKEN, { set: 'web' });
    expect(both(MAJORITY, STATEFUL_SET)).toBeRefutedBy(TOKEN, { set: 'web' });
  });

  test('the name alone will do after a fix, unless the run breaks one of them still', () => {
    expect(both(STATEFUL_SET, STATEFUL_SET)).not.toBeRefutedBy(TOKEN, { set: 'web' });
    expect(() => expect(both(STATEFUL_SET, LARGER)).not.toBeRefutedBy(TOKEN, { set: 'web' })).toThrow(
      'known are safe/web, fast/web',
    );
  });
});

test('a CI runner finds no command in an error', () => {
  const hostile = 'x\n::error::hi ##vso[task.complete]';
  for (const ask of [
    () => timeline(STATEFUL_SET, 'bootstrap', hostile),
    () => expect(STATEFUL_SET).toBeProved({ scenarios: [hostile] }),
  ]) {
    expect(ask).toThrow(
      /^unknown (StatefulSet|scenario) x\n\\u\{3a\}:error::hi #\\u\{23\}vso\[task\.complete\]; known are/,
    );
  }
});
