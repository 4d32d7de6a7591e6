import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { file, told } from './files';
import { type Limits, LIMITS } from '../../src/manifest/limits';
import { readManifests } from '../../src/manifest/read';
import { readYaml } from '../../src/manifest/yaml';
import { IS_THOROUGH } from '../breadth';

// Goal: every limit holds exactly. Method: a document at the limit, which is read, and one past it, which is refused. The largest limits are lowered for that.
function problem(text: string, lowered: Partial<Limits> = {}): string | undefined {
  return readYaml(text, { ...LIMITS, ...lowered }).problem?.message;
}

describe('depth', () => {
  const deep = (depth: number) => `${'['.repeat(depth)}${']'.repeat(depth)}`;
  const block = (depth: number) => Array.from({ length: depth }, (_, level) => `${' '.repeat(level)}a:\n`).join('');

  it('is read at the limit', () => {
    expect(problem(deep(LIMITS.depth))).toBeUndefined();
    expect(problem(block(LIMITS.depth))).toBeUndefined();
  });

  it('is refused past it', () => {
    expect(problem(deep(LIMITS.depth + 1))).toMatch(/nested/);
    expect(problem(block(LIMITS.depth + 1))).toMatch(/nested/);
    expect(problem(deep(100_000))).toMatch(/nested/);
  });

  it('counts what aliases expand to', () => {
    const half = LIMITS.depth / 2;
    const text = (levels: number) => `- &x ${deep(half)}\n- ${'['.repeat(levels)}*x${']'.repeat(levels)}\n`;
    expect(problem(text(half - 1))).toBeUndefined();
    expect(problem(text(half))).toMatch(/nested/);
  });
});

describe('aliases', () => {
  const aliases = (count: number) => `a: &x 1\nb: [${Array.from({ length: count }, () => '*x').join(', ')}]\n`;

  it('are read at the limit and refused past it', () => {
    expect(problem(aliases(LIMITS.aliasesPerDocument))).toBeUndefined();
    expect(problem(aliases(LIMITS.aliasesPerDocument + 1))).toMatch(/more than 100 aliases/);
  });

  it('cannot explode', () => {
    const level = (name: string, of: string) =>
      `${name}: &${name} [${Array.from({ length: 9 }, () => `*${of}`).join(', ')}]\n`;
    expect(
      problem(
        `a: &a [x, x, x, x, x, x, x, x, x]\n${['b', 'c', 'd', 'e', 'f', 'g'].map((name, index) => level(name, 'abcdef'[index])).join('')}`,
      ),
    ).toMatch(/excessive aliasing|more than/);
  });
});

describe('nodes', () => {
  // The document and the sequence are nodes too.
  const items = (count: number) => `[${'1,'.repeat(count - 2)}]\n`;

  it('are read at the limit and refused past it', () => {
    expect(LIMITS.nodesPerDocument).toBe(500_000);
    expect(problem(items(100), { nodesPerDocument: 100 })).toBeUndefined();
    expect(problem(items(101), { nodesPerDocument: 100 })).toMatch(/more than 100 values/);
  });
});

describe('scalars', () => {
  it('are read at the limit and refused past it', () => {
    expect(problem(`a: ${'x'.repeat(LIMITS.scalarLength)}\n`)).toBeUndefined();
    expect(problem(`a: ${'x'.repeat(LIMITS.scalarLength + 1)}\n`)).toMatch(/longer than/);
  });
});

describe('bytes and documents', () => {
  const bytes = (length: number) => new Uint8Array(length).fill('\n'.charCodeAt(0));

  it('of one file are read at the limit and refused past it', () => {
    const limits = { ...LIMITS, bytesPerFile: 100 };
    expect(LIMITS.bytesPerFile).toBe(64 * 1024 * 1024);
    expect(told(readManifests([{ path: 'a', bytes: bytes(100) }], limits))).toEqual([]);
    expect(told(readManifests([{ path: 'a', bytes: bytes(101) }], limits))).toEqual([
      'manifest/limit 1:1 the file is larger than 100 bytes',
    ]);
  });

  it('of all files are read at the limit and refused past it', () => {
    const limits = { ...LIMITS, totalBytes: 100 };
    expect(LIMITS.totalBytes).toBe(512 * 1024 * 1024);
    const files = (last: number) => [
      { path: 'a', bytes: bytes(60) },
      { path: 'b', bytes: bytes(last) },
      { path: 'c', bytes: bytes(0) },
    ];
    expect(told(readManifests(files(40), limits))).toEqual([]);
    expect(told(readManifests(files(41), limits))).toEqual([
      'manifest/limit 1:1 the files together are larger than 100 bytes: nothing is read from here on',
    ]);
  });

  it('refuses the real total too', () => {
    const large = bytes(LIMITS.bytesPerFile + 1);
    const files = Array.from({ length: 8 }, (_, index) => ({ path: `f${index}`, bytes: large }));
    expect(told(readManifests(files)).at(-1)).toMatch(/together are larger/);
  });

  // The flow makes the reader build it.
  it('of one document are read at the limit and refused past it, without the rest of the file', () => {
    const text = `apiVersion: v1\nkind: Service\nmetadata: {name: a}\n${'#'.repeat(100)}\n`;
    const limits = { ...LIMITS, bytesPerDocument: text.length };
    const read = (document: string) =>
      readManifests([file('a', `${document}---\n${text}`.replace(/a}\n#*\n$/, 'b}\n'))], limits);
    expect(LIMITS.bytesPerDocument).toBe(4 * 1024 * 1024);
    expect(told(read(text))).toEqual([]);
    const refused = read(`${text}\n`);
    expect(told(refused)).toEqual([`manifest/limit 1:1 the document is larger than ${text.length} bytes`]);
    expect(refused.manifests.services.map(({ name }) => name)).toEqual(['b']);
  });

  it('documents are read at the limit and refused past it', () => {
    const documents = (count: number) => ({ path: 'a', bytes: new TextEncoder().encode('---\n'.repeat(count - 1)) });
    const limits = { ...LIMITS, documentsPerFile: 100 };
    expect(LIMITS.documentsPerFile).toBe(100_000);
    expect(told(readManifests([documents(100)], limits))).toEqual([]);
    expect(told(readManifests([documents(101)], limits))).toEqual([
      'manifest/limit 101:1 more than 100 documents in one file',
    ]);
  });
});

describe('reading again', () => {
  // One line in the first column is one repair, and so one more reading of a text that has grown by an indentation.
  const text = 'a: [\n1,\n  2]\n';
  const once = { ...LIMITS, rereadLength: text.length };

  it('is done at the limit and refused past it', () => {
    expect(LIMITS.rereadLength).toBe(16 * 1024 * 1024);
    expect(readYaml(text, once).problem).toBeUndefined();
    expect(readYaml(text, { ...once, rereadLength: text.length - 1 }).problem?.message).toBe('deficient indentation');
  });
});

// Goal: the limits protect the machine. Method: what is largest within them, in a process with little memory.
if (IS_THOROUGH) {
  describe('with a heap of 256 MiB', () => {
    const script = (make: string) => `
    const { readManifests } = require('./src/manifest/read');
    const { LIMITS } = require('./src/manifest/limits');
    const { objects, diagnostics } = readManifests([{ path: 'a', bytes: Buffer.from(${make}) }]);
    console.log(objects, diagnostics.length);`;
    const ran = (make: string) =>
      execFileSync(
        process.execPath,
        ['--max-old-space-size=256', '-r', 'ts-node/register/transpile-only', '-e', script(make)],
        {
          cwd: join(__dirname, '..', '..'),
          encoding: 'utf8',
          env: { ...process.env, TS_NODE_PROJECT: 'test/tsconfig.json' },
        },
      ).trim();

    it.each([
      [
        'a file of the largest size',
        "('apiVersion: example.org/v1\\nkind: A\\nmetadata:\\n  name: a\\nspec: |\\n' + ('  ' + 'x'.repeat(97) + '\\n').repeat(30_000) + '---\\n').repeat(22)",
        '22 21',
      ],
      ['the most documents, each with a mistake', "'a: 1\\n---\\n'.repeat(LIMITS.documentsPerFile - 1)", '0 99999'],
      [
        'the most values',
        "'apiVersion: v1\\nkind: Service\\nmetadata: {name: a}\\nspec: [' + '1,'.repeat(LIMITS.nodesPerDocument - 20) + ']'",
        '1 0',
      ],
      [
        'one value more than that',
        "'apiVersion: v1\\nkind: Service\\nmetadata: {name: a}\\nspec: [' + '1,'.repeat(LIMITS.nodesPerDocument) + ']'",
        '0 1',
      ],
    ])('%s: it is read, or refused', (_, make, counts) => expect(ran(make)).toBe(counts));
  });
}
