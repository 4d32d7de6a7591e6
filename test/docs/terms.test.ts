/** Goal: the short reports and the guides to the checker need only the ten terms of the glossary. */
import { textOf } from './manual';
import { read, repositoryFiles } from '../../projenrc/files';
import { MARKS } from '../../src/report/prove/marks';

/** The terms of `--verbose`, JSON and the reference. */
const FURTHER_TERMS =
  /\b(?:verdict|tick|scenario|severit(?:y|ie)|counterexample|consequence|readiness model|caveat)s?\b/gi;

const GUIDES = [
  'README',
  'tutorials/first-database',
  'how-to/prove-a-repository',
  'how-to/prove-in-tests',
  'how-to/review-a-change',
  'how-to/write-a-workload',
];

/** Options, fields and the targets of links keep their names. */
const withoutNames = (text: string): string => text.replace(/`[^`\n]+`|\]\([^)]*\)|--[\w-]+/g, '');

const firstColumnOf = (heading: string): string[] =>
  textOf('reference/glossary')
    .split(`## ${heading}\n`)[1]
    .split('\n## ')[0]
    .match(/(?<=^\| )[^|]+(?= \|)/gm)!
    .slice(1);

test('the glossary has at most ten terms of the checker, and each mark', () => {
  expect(firstColumnOf('The checker').length).toBeLessThanOrEqual(10);
  expect(firstColumnOf('Marks').map((mark) => mark.at(-1))).toEqual(Object.values(MARKS));
});

test.each(GUIDES)('%s has no further term', (page) => {
  expect(withoutNames(textOf(page)).match(FURTHER_TERMS)).toBeNull();
});

test('no stored report of `prove` or `plan` has one', () => {
  const reports = repositoryFiles().filter((path) => /^test\/(?:docs\/rule-pages\/|plan\/.*answer\.txt)/.test(path));
  expect(reports.length).toBeGreaterThan(100);
  expect(reports.filter((path) => withoutNames(read(path)).match(FURTHER_TERMS))).toEqual([]);
});
