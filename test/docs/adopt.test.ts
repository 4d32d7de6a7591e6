import { readFileSync } from 'fs';
import { join } from 'path';
import { snippets } from './manual';
import { LIVE_INPUT } from '../../src/adopt/release/leftovers';
import { renderedText } from '../adopt/releases';
import { web } from '../adopt/releases/surroundings';
import { runCli, temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const page = readFileSync(join(__dirname, '..', '..', 'docs', 'how-to', 'adopt-a-set.md'), 'utf8');

test('the page has the command that prints all live objects that adopt reads', () => {
  expect(page).toContain(LIVE_INPUT);
});

test('the page quotes the program and the steps of a release that the bench takes over', () => {
  const input = `${renderedText('postgresql-default')}---\n${JSON.stringify(web('shop/web:1', 'shop-postgresql', 'postgres-password'))}`;
  const { out } = runCli(['adopt', '--out', folder()], undefined, { stdin: () => Buffer.from(input) });
  const quotes = [...snippets('how-to/adopt-a-set', 'typescript'), ...snippets('how-to/adopt-a-set', 'text')];
  expect(quotes).toHaveLength(2);
  for (const { kind, text } of quotes) {
    expect(kind === 'text' ? out : readFileSync(join(folder(), 'main.ts'), 'utf8')).toContain(text.trim());
  }
});
