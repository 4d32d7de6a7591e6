import { Size, Testing, Yaml } from 'cdk8s';
import { format } from 'pretty-format';
import { Credentials, Engine, StatefulDatabase } from '../../src';
import { SCRIPT_CODE } from '../../src/constructs/scripts/script-code';
import { scriptSerializer } from '../../src/jest';

const printed = (value: unknown): string => format(value, { plugins: [scriptSerializer], escapeString: false });

function manifests(): any[] {
  const chart = Testing.chart();
  const common = { replicas: 3, storage: Size.gibibytes(1), credentials: Credentials.fromSecretName('passwords') };
  new StatefulDatabase(chart, 'orders', { engine: Engine.postgresql({ version: '17' }), ...common }).addPooler();
  new StatefulDatabase(chart, 'events', { engine: Engine.mongodb({ version: '8.0' }), ...common });
  return Testing.synth(chart);
}

describe.each([
  ['objects', manifests],
  ['YAML', () => Yaml.stringify(...manifests())],
])('in %s', (_form, synth) => {
  test('each script is one line, and other files stay', () => {
    const text = printed(synth());
    expect(text).toMatch(/<script postgresql\/failover\/patroni.sh [0-9a-f]{8}>/);
    expect(text).toMatch(/<script postgresql\/pooler\/pooler.sh [0-9a-f]{8}>/);
    expect(text).not.toMatch(/From cdk8s-stateful|set -eu|^\s*(fi|done)$/m);
    expect(text).toContain('pool_mode = transaction');
  });

  test('a changed script changes its line, and the checksum of its pod', () => {
    const code = SCRIPT_CODE as { [path: string]: string };
    const [before, original] = [printed(synth()).split('\n'), code['postgresql/pooler/pooler.sh']];
    code['postgresql/pooler/pooler.sh'] += '\n\necho one\necho two';
    try {
      expect(
        printed(synth())
          .split('\n')
          .filter((line, index) => line !== before[index]),
      ).toEqual([
        expect.stringContaining('cdk8s-stateful/commands'),
        expect.stringContaining('<script postgresql/pooler/pooler.sh'),
      ]);
    } finally {
      code['postgresql/pooler/pooler.sh'] = original;
    }
  });
});

test('scripts of users stay as they are', () =>
  expect(printed('#!/bin/sh\necho one\n')).toBe('"#!/bin/sh\necho one\n"'));
