/**
 * A rule's page shows only what concerns that rule. Its file in `rule-pages`, if it has one, keeps the rest: the whole
 * reports of its commands, and what the broken manifest needs to break no other rule. That is the diff `fields`, and the
 * objects in the block `around`, which go before the StatefulSet. It also has the near miss, if that teaches no remedy.
 */
import { existsSync, readFileSync } from 'fs';
import { join } from 'path';
import { blocksOf, changed } from './page';

const nameOf = (id: string): string => `${id.replace('/', '-')}.md`;

export const pageFileOf = (id: string): string => join(__dirname, '../../docs/reference/guarantees', nameOf(id));
export const restFileOf = (id: string): string => join(__dirname, 'rule-pages', nameOf(id));

export const restOf = (id: string): string => (existsSync(restFileOf(id)) ? readFileSync(restFileOf(id), 'utf8') : '');

/** The page, with the complete broken manifest and the near miss. */
export function completePage(id: string): string {
  const blockOf = (name: string): string | undefined => blocksOf(restOf(id)).find((each) => each.name === name)?.text;
  const [fields, around] = [blockOf('fields'), blockOf('around')];
  const nearMiss = /^```diff near-miss[^]*?^```$/m.exec(restOf(id))?.[0] ?? '';
  return `${readFileSync(pageFileOf(id), 'utf8')}\n${nearMiss}\n`.replace(
    /(?<=^```yaml broken.*\n)[^]*?(?=^```$)/m,
    (shown) => {
      const manifest = fields === undefined ? shown : changed(shown, fields);
      return around === undefined
        ? manifest
        : manifest.replace(/^apiVersion: apps\/v1$/m, (set) => `${around}---\n${set}`);
    },
  );
}

/** Leaves out the lines of a failure that its page has already: the place, the fix and the rule. A fix that begins with a caution stays. */
export function withoutRepeats(report: string): string {
  if (!/^ {2}✗ /m.test(report)) return report;
  return report
    .replace(/^\S+: FAILED, .*\n(?: {2}\S+:\d+:\d+.*\n)?/gm, '...\n')
    .replace(/^ {4}fix {6}(?!if it |before the first).*\n(?: {13}.*\n)*/gm, '...\n')
    .replace(/^ {4}at {7}.*\n(?: {13}.*\n)*/gm, '...\n')
    .replace(/^ {4}rule {5}.*\n\n?/gm, '...\n')
    .replace(/^Exit 1: .*\n/m, '...\n')
    .replace(/^(?:\.\.\.\n)+/gm, '...\n');
}
