import { OBJECTS, oddObjects } from './odd-objects';
import { randomText } from './random-text';
import { type Next, shuffled, written } from './yaml-writer';
import { REPORT_FORMATS } from '../../src/cli/output/outputs';
import { renderReport } from '../../src/cli/output/report-outputs';
import { inputFrom } from '../../src/input';
import type { JsonObject } from '../../src/manifest/json';
import { readManifests } from '../../src/manifest/read';
import { readYaml } from '../../src/manifest/yaml';
import { plan } from '../../src/plan';
import { prove } from '../../src/prove';
import type { Report } from '../../src/prove/report';
import { STATIC_RULES } from '../../src/prove/rules';
import { PLAIN } from '../../src/report/format/palette';
import { planText } from '../../src/report/plan/text';
import { fakeCore, runCli } from '../cli/fake';
import { randomFrom } from '../cluster/problems';

const RULES = { scenarios: [], guarantees: STATIC_RULES.map(({ id }) => id) };
const anyVersion = (next: Next): string => `1.${28 + next(10)}`;
const inputOf = (text: string) => inputFrom([{ path: 'a.yaml', bytes: new TextEncoder().encode(text) }]);

const plain = (objects: readonly object[]): string => objects.map((object) => JSON.stringify(object)).join('\n---\n');

/** The results for the sets outside of the namespace `elsewhere`, without locations. */
function resultsOf({ sets, diagnostics, exitCode }: Report): string {
  const words = ({ rule, severity, message, advice }: Report['diagnostics'][number]) => [
    rule,
    severity,
    message,
    advice,
  ];
  const ofSets = sets
    .filter(({ namespace }) => namespace !== 'elsewhere')
    .map(({ name, verdict, cells, diagnostics: own }) => [
      name,
      verdict,
      own.map(words),
      cells.map((cell) => [cell.guarantee, cell.verdict, cell.diagnostic && words(cell.diagnostic)]),
    ]);
  return JSON.stringify([exitCode, ofSets, diagnostics.map(words).map(String).sort()], null, 1);
}

function expectSame(first: string, second: string): void {
  const [one, other] = [first, second].map((text) => resultsOf(prove(inputOf(text).input, RULES)));
  if (one !== other) throw new Error(`different answers:\n${one}\n${other}\nfor\n${first}\nand\n${second}`);
}

/** Objects of another namespace that look like those of the set. */
const ELSEWHERE = OBJECTS.filter(({ kind }) => kind !== 'StorageClass').map((object) => ({
  ...object,
  metadata: { ...(object.metadata as JsonObject), namespace: 'elsewhere' },
}));
const UNRELATED = {
  apiVersion: 'example.org/v1',
  kind: 'Widget',
  metadata: { name: 'widget' },
  spec: { replicas: 'three' },
};

const CONTROL = /(?!\n)[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/u;
const HOSTILE = [
  '\x1b[2J',
  '\u202e',
  '::error::x',
  '##vso[task.complete]',
  '<script>',
  '`$(id)`',
  '\u2028',
  '|',
  ']]>',
  '\0',
  '"',
];

const WORDS = [
  'prove',
  'plan',
  'replay',
  'explain',
  'diagnose',
  'export',
  'merge',
  'verify',
  '-',
  '',
  '--',
  '--output',
  'json',
  'json=',
  '--faults',
  '-1',
  '1e9',
  '--scenario',
  'bootstrap',
  '--kubernetes',
  '1.34',
  '1.99',
  '1.33..1.37',
  '--guarantee',
  'order/create',
  '--token',
  '1abc',
  '--shard',
  '1/0',
  '--help',
  '--max-states',
  '\x01',
  '\u202e',
  'no/such/file',
  '--cluster',
  '--unit',
  '=',
];

/** Each throws if it does not hold for the random choices. */
export const PROPERTIES: { readonly [name: string]: (next: Next) => void } = {
  'reading text never throws': (next) => {
    readYaml(randomText(next));
  },
  'each mistake in a file has a location, a message and advice': (next) => {
    const bytes = new TextEncoder().encode(written([OBJECTS[next(OBJECTS.length)]], next));
    for (let change = 0; change <= next(4); change += 1) bytes[next(bytes.length)] = next(256);
    for (const { where, message, advice } of readManifests([{ path: 'a.yaml', bytes }]).diagnostics) {
      if (!(where!.line > 0 && where!.column > 0 && message !== '' && advice))
        throw new Error(`${message} at ${JSON.stringify(where)}`);
    }
  },
  'the order of keys, quotes, comments and indentation do not change the results': (next) => {
    const objects = oddObjects(next);
    expectSame(plain(objects), written(objects, next));
  },
  'other kinds and other namespaces do not change the results': (next) => {
    const objects = oddObjects(next);
    const others = [UNRELATED, ELSEWHERE[next(ELSEWHERE.length)]].slice(next(2));
    expectSame(plain(objects), plain(next(2) === 0 ? [...others, ...objects] : [...objects, ...others]));
  },
  'no output has control characters, and JSON is valid': (next) => {
    const hostile = () =>
      shuffled(HOSTILE, next)
        .slice(0, 1 + next(3))
        .join('');
    const objects = oddObjects(next).map(
      (object) =>
        JSON.parse(JSON.stringify(object), (_, value: unknown) =>
          typeof value === 'string' && next(12) === 0 ? `${value}${hostile()}` : value,
        ) as JsonObject,
    );
    const { input, source } = inputOf(plain(objects));
    const report = prove(input, { ...RULES, kubernetes: anyVersion(next) });
    for (const format of REPORT_FORMATS) {
      const rendered = renderReport(report, format, {
        source,
        failOn: 'avoidable',
        palette: PLAIN,
        verbose: next(2) === 0,
        replay: () => '',
      });
      const text = typeof rendered === 'string' ? rendered : [...rendered].join('');
      if (CONTROL.test(text)) throw new Error(`${format} has ${JSON.stringify(CONTROL.exec(text))}`);
      if (/##vso\[/.test(text)) throw new Error(`${format} has a command of a pipeline`);
      if (['json', 'sarif', 'gitlab'].includes(format)) JSON.parse(text);
    }
  },
  'any change has a plan': (next) => {
    const [old, changed] = [plain(oddObjects(next)), plain(oddObjects(next))].map((text) => inputOf(text).input);
    planText(plan(old, changed, { kubernetes: anyVersion(next) }));
  },
  'any command line is run or refused, without an internal error': (next) => {
    const args = Array.from({ length: 1 + next(5) }, () => WORDS[next(WORDS.length)]);
    const { exitCode, error } = runCli(args, fakeCore());
    if (exitCode === 70 || / at .*:\d+:\d+/.test(error)) throw new Error(`${JSON.stringify(args)}: ${error}`);
  },
};

/** @throws Error with the seed if a property does not hold */
export function holds(name: string, seed: number): void {
  try {
    PROPERTIES[name](randomFrom(seed));
  } catch (error) {
    throw new Error(`${name}, seed ${seed}: ${(error as Error).stack}`);
  }
}
