import { manualPages } from '../../web/site/build';
import { summaryOf, withSiteLinks } from '../../web/site/pages';

const PATHS = ['README.md', 'docs/README.md', 'docs/guides/a.md', 'docs/pictures/a.webp', 'examples/shop/main.ts'];
const REPOSITORY = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main';

test.each([
  ['[a](a.md#b)', '[a](a.md#b)'],
  ['[a](#b)', '[a](#b)'],
  ['[a](../README.md#b)', '[a](../index.md#b)'],
  ['[`a`](../../README.md)', '[`a`](../../index.md)'],
  ['[a](../../examples/shop)', `[a](${REPOSITORY}/examples/shop)`],
  ['[a](../../examples/shop/main.ts#L3)', `[a](${REPOSITORY}/examples/shop/main.ts#L3)`],
  ['<img src="../pictures/a.webp">', '<img src="../pictures/a.webp">'],
  ['[a](https://example.com/README.md)', '[a](https://example.com/README.md)'],
  ['`list[0](x)`', '`list[0](x)`'],
  ['```js\nlist[0](x);\n```', '```js\nlist[0](x);\n```'],
])('on the site, %j is %j', (text, expected) => {
  expect(withSiteLinks('docs/guides/a.md', text, PATHS)).toBe(expected);
});

test('a link to a file that the repository lacks is refused', () => {
  expect(() => withSiteLinks('docs/guides/a.md', '[a](../../examples/sho)', PATHS)).toThrow(
    'docs/guides/a.md links to ../../examples/sho, but the repository has no examples/sho',
  );
});

test('the navigation has each page of the manual, and the engines below their page', () => {
  const summary = summaryOf(manualPages());
  expect(summary).toMatch(/^- \[Engines\]\(docs\/reference\/engines.md\)\n {2}- \[Cassandra\]/m);
  expect(summary).toContain('/guarantees/index.md)\n  - ');
});

test('the navigation has no page twice, which mdBook refuses', () => {
  const links = summaryOf(manualPages()).match(/\]\(.*\)$/gm)!;
  expect(links.filter((link, index) => links.indexOf(link) < index)).toEqual([]);
});

test('a page that the index lacks is refused', () => {
  expect(() => summaryOf({ ...manualPages(), 'docs/guides/new.md': '# New\n' })).toThrow(
    'The site would lack docs/guides/new.md. Add a row for each to docs/README.md.',
  );
});
