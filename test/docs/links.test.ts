import { execFileSync } from 'child_process';
import { existsSync, readFileSync } from 'fs';
import { basename, dirname, join } from 'path';

const ROOT = join(__dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const FILES = execFileSync('git', ['ls-files', '-z'], { cwd: ROOT, encoding: 'utf8' }).split('\0').slice(0, -1);
const proseOf = (page: string): string => read(page).replace(/^ *```[^]*?^ *```$/gm, '');

/** The anchors that GitHub derives from the headings. */
const anchorsOf = (page: string): string[] =>
  [...proseOf(page).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replace(/ /g, '-'),
  );

function resolves(path: string, anchor?: string): boolean {
  return existsSync(join(ROOT, path)) && (anchor === undefined || anchorsOf(path).includes(anchor));
}

test('all links of all pages resolve, with their anchors', () => {
  // jsii-docgen writes the links within API.md.
  const pages = FILES.filter((path) => path.endsWith('.md') && path !== 'API.md');
  const broken = pages.flatMap((page) =>
    [...proseOf(page).matchAll(/(?:\]\(|(?:href|src|srcset)=")([^)"\s:]+)[)"]/g)]
      .filter(([, link]) => {
        const [path, anchor] = link.split('#');
        return !resolves(path === '' ? page : join(dirname(page), path), anchor);
      })
      .map(([, link]) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

test('a link that names a rule leads to the page of that rule', () => {
  const RULE_LINK = /\[`?(\w+\/[\w-]+)`?\]\(([\w./-]+\.md)\)/g;
  const links = FILES.filter((path) => path.endsWith('.md')).flatMap((page) =>
    [...proseOf(page).matchAll(RULE_LINK)].map(([, rule, path]) => ({ rule, target: join(dirname(page), path) })),
  );
  const toRules = links.filter(({ target }) => dirname(target) === 'docs/reference/guarantees');
  expect(toRules).not.toEqual([]);
  expect(toRules.filter(({ rule, target }) => basename(target, '.md') !== rule.replace('/', '-'))).toEqual([]);
});

test('all pages that the code names exist', () => {
  const sources = FILES.filter((path) => /\.(?:ts|m?js)$/.test(path) && !path.startsWith('test/released/'));
  const PAGE = /(docs\/(?:how-to|reference|explanation|tutorials)\/[a-z/-]+\.md)(?:#([\w-]+))?/g;
  const broken = sources.flatMap((source) =>
    [...read(source).matchAll(PAGE)]
      .filter(([, path, anchor]) => !resolves(path, anchor))
      .map(([link]) => `${source}: ${link}`),
  );
  expect(broken).toEqual([]);
});

test.each([
  ['docs/reference/cluster-profile.md', 'objects-among-the-manifests'],
  ['docs/reference/readiness.md', undefined],
  ['docs/reference/settings.schema.json', undefined],
  ['docs/how-to/run-a-database.md', undefined],
  ['conformance/README.md', undefined],
])('%s stays, because released versions print its address', (path, anchor) => {
  expect(resolves(path, anchor)).toBe(true);
});
