import { join } from 'node:path';
import { STATEFUL_SET } from './files';
import { difference, skimmed } from './skimming';
import { readRecordings } from '../../conformance/yaml';
import { randomFrom } from '../cluster/problems';

// Goal: skimming a document never gives another result than reading it. Method: both, on the same texts.
describe('the skimmer agrees with the reader', () => {
  it("in the recordings of Kubernetes' own reader", () => {
    const texts = readRecordings(join(__dirname, 'testdata/yaml.jsonl')).map(({ yaml }) => yaml);
    expect(texts.flatMap((text) => difference(text) ?? [])).toEqual([]);
    expect(texts.filter((text) => skimmed(text) !== undefined).length).toBeGreaterThan(30);
  });

  it('in manifests that are changed at random', () => {
    const next = randomFrom(1);
    let answers = 0;
    for (let run = 0; run < 6_000; run += 1) {
      const text = changed(OBJECTS[next(OBJECTS.length)], next);
      if (skimmed(text) !== undefined) answers += 1;
      expect(difference(text)).toBeUndefined();
    }
    expect(answers).toBeGreaterThan(1_000);
  });
});

/** Manifests with every way to write a value that the skimmer understands. */
const OBJECTS = [
  STATEFUL_SET,
  `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    "quoted/key": 'it''s'
  name: widgets.example.com
spec:
  names: {}
  versions:
  - name: v1 # a comment
    schema:
      openAPIV3Schema:
        description: a text that goes on
          below, and ends
        properties:
          first:
            description: |-
              A block.

                Indented.
            enum: [a, "b", 1]
          second:
            default: "a \\"quoted\\" text
              on two lines\\n"
            pattern: ^[a-z]+$
            required:
            - a
            -
              - b
              - c: 1
                d: >
                  folded
                  text
`,
  `# A configuration
apiVersion: v1
kind: ConfigMap
metadata:
    name: settings
    namespace: 'prod'
data:
    number: 10
    empty:
    script.sh: |2
        #!/bin/sh
      echo\t"{{ .Name }}"
`,
];

const PIECES = [
  ' ',
  '  ',
  '\n',
  '\n  ',
  '\n    ',
  '-',
  '- ',
  ': ',
  ':',
  '#',
  ' #',
  '"',
  "'",
  '|',
  '>',
  '|-',
  '|2',
  '[',
  ']',
  '{',
  '}',
  '{}',
  '[]',
  ',',
  '&a ',
  '*a',
  '!',
  '%',
  '@',
  '`',
  '? ',
  'a',
  '0',
  '~',
  'null',
  '.inf',
  '\t',
  '\r',
  '\r\n',
  'é',
  '\u00a0',
  '\u2028',
  '\ufeff',
  '\u0085',
  '\\',
  '...',
  'a: b',
  'a:',
  '<<: ',
  '=',
  'yes: 1',
  '1: 2',
  '{{ .a }}',
];

/** Inserts or removes a few pieces, or moves a line. */
function changed(text: string, next: (below: number) => number): string {
  let result = text;
  for (let change = 0; change <= next(3); change += 1) {
    const at = next(result.length);
    const ways = [
      () => result.slice(0, at) + result.slice(at + 1 + next(4)),
      () => result.slice(0, at) + PIECES[next(PIECES.length)] + result.slice(at),
      () => withLineMoved(result, next),
    ];
    result = ways[next(ways.length)]();
  }
  return result;
}

function withLineMoved(text: string, next: (below: number) => number): string {
  const lines = text.split('\n');
  const [line] = lines.splice(next(lines.length), 1);
  lines.splice(next(lines.length + 1), 0, ' '.repeat(next(6)) + (next(2) === 0 ? line : line.trim()));
  return lines.join('\n');
}
