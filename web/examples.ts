import { readdirSync } from 'fs';
import { join } from 'path';
import type { Example } from './playground/example';
import { GUARANTEES } from '../src/prove';
import { completePage } from '../test/docs/rule-page';
import { linear } from '../src/manifest/linear';

const PAGES = join(__dirname, '..', 'docs', 'reference', 'guarantees');

/** The broken manifests of docs/reference/guarantees, with the options of the commands shown there. */
export const examples = (): Example[] =>
  readdirSync(PAGES)
    .sort()
    .map((file) => file.replace(/\.md$/, ''))
    .flatMap((name) => exampleOf(name, completePage(name)));

function exampleOf(id: string, page: string): Example[] {
  const [, text] = linear(/\n```yaml broken.*\n([^]*?\n)```\n/).exec(page) ?? [];
  const [command = ''] = /^\$ npx cdk8s-stateful prove broken\.yaml.*$/m.exec(page) ?? [];
  // The playground has no input for a cluster file.
  if (text === undefined || command.includes('--cluster')) return [];
  const option = (name: string): string | undefined => new RegExp(` --${name} (\\S+)`).exec(command)?.[1];
  const [, rule] = /^# (.+)$/m.exec(page)!;
  const { title } = GUARANTEES.find((each) => each.id === rule)!;
  return [{ id, rule, title, text, kubernetes: option('kubernetes'), failOn: option('fail-on') as Example['failOn'] }];
}
