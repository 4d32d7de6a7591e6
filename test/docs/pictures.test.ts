/** Goal: the diagrams name what exists. `npm run generate -- pictures` draws them, and so checks their syntax. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, snippet, snippets } from './manual';
import { synthesized } from './program';

const DIAGRAMS = snippets('', 'mermaid');
const FAILOVER = snippet('reference/engines/postgresql', 'new StatefulDatabase');

/** The objects as `Kind name`, with those that the cluster and the pods create from them. */
function objectNames(program: string): string[] {
  const names: string[] = [];
  for (const { kind, metadata, spec, rules = [] } of synthesized(program)) {
    names.push(`${kind} ${metadata.name.replace(/-[0-9a-f]{8}$/, '-*')}`);
    for (const { resources, resourceNames = [] } of rules) {
      for (const name of resourceNames) {
        if (resources.includes('secrets')) names.push(`Secret ${name}`);
        if (resources.includes('configmaps')) names.push(`ConfigMap ${name}`);
      }
    }
    if (kind !== 'StatefulSet') continue;
    for (let ordinal = 0; ordinal < spec.replicas; ordinal++) {
      const pod = `${metadata.name}-${ordinal}`;
      names.push(`Pod ${pod}`, `PersistentVolumeClaim ${spec.volumeClaimTemplates[0].metadata.name}-${pod}`);
    }
  }
  return names;
}

const diagramOn = (page: string): string => DIAGRAMS.find((diagram) => diagram.page === page)!.text;

const PROGRAMS = {
  'how-to/declare-databases-and-roles': snippet('how-to/declare-databases-and-roles', 'const orders'),
  'how-to/run-a-database': snippet('how-to/run-a-database', 'const bucket'),
  'reference/engines/postgresql': FAILOVER,
  'reference/stateful-database': FAILOVER,
};

test.each(Object.entries(PROGRAMS))('the objects in the diagram of %s are synthesized', (page, program) => {
  const labels = diagramOn(page).replaceAll('<br>', ' ');
  const drawn = labels.match(/\b[A-Z]\w+ [\w-]*orders[\w*-]*/g)!;
  const existing = objectNames(program);
  expect(drawn.filter((name) => !existing.includes(name))).toEqual([]);
});

// adopt.test.ts compares the steps on the page with the output.
test('the diagram of `adopt` has its steps, and stops writes at the same ones', () => {
  const [{ text }] = snippets('how-to/adopt-a-set', 'text');
  const steps = text.split(/^ {2}\d+\. /m).slice(1);
  const stepWith = (words: string): number => steps.findIndex((step) => step.includes(words)) + 1;
  const numbersIn = (part: string): number[] => part.match(/(?<=["–])\d+/g)!.map(Number);
  const diagram = diagramOn('how-to/adopt-a-set');
  const [outage] = /subgraph outage[^]*?\bend\b/.exec(diagram)!;
  expect(numbersIn(diagram).at(-1)).toBe(steps.length);
  expect(numbersIn(outage).at(0)).toBe(stepWith('WRITES STOP HERE'));
  expect(numbersIn(outage).at(-1)).toBe(stepWith('WRITES RESUME HERE'));
});

test('the diagram of the architecture names files of the constructs, and the phases in their order', () => {
  const folder = join(ROOT, 'src/constructs');
  const diagram = diagramOn('explanation/architecture');
  expect(diagram.match(/\b[a-z]+\/[\w./-]*/g)!.filter((path) => !existsSync(join(folder, path)))).toEqual([]);
  const phases = readFileSync(join(folder, 'render/phases.ts'), 'utf8').match(/(?<=^ {2}')\w+/gm)!;
  expect(diagram).toContain(phases.join(' → '));
});

test('each diagram is checked above, and has a text for screen readers', () => {
  expect(DIAGRAMS.map(({ page }) => page)).toEqual([
    'explanation/architecture',
    'how-to/adopt-a-set',
    ...Object.keys(PROGRAMS),
  ]);
  for (const { text } of DIAGRAMS) expect(text).toMatch(/accTitle: .+\n +accDescr: .+/);
});
