/** Goal: the tables of docs/reference/tools.md are those that `plan` decides by. */
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { type Controller, type Effects, type Event, type Row, TABLE } from '../../src/plan/tools/table';

const PAGE = join(__dirname, '../../docs/reference/tools.md');

const SECTIONS: { [E in Event]: [title: string, effects: Record<Effects[E], string>] } = {
  dropped: ['The new manifests lack an object', { keeps: 'it stays', deletes: 'it is **deleted**' }],
  removed: [
    'A Kustomization, HelmRelease, Application or entry of a helmfile is removed',
    { leaves: 'its objects stay', uninstalls: 'its objects are **uninstalled**' },
  ],
  reconfigured: ['The settings of a release change', { uninstalls: 'the old release is **uninstalled**', fails: 'refused' }],
  uninstalled: ['An object is uninstalled', { keeps: 'it stays', deletes: 'it is **deleted**' }],
  synced: ['Both versions have an object: it is updated, except in these cases', {
    drops: 'it counts as an object that the new manifests lack',
    skips: 'the change is not applied',
    recreates: 'it is **deleted and created again** in every sync, even if it is unchanged',
    replaces: 'it is replaced as a whole, which the API server refuses for a bound claim',
    fails: 'it stays as it was',
  }],
  refused: ['The API server or a webhook refuses an update as invalid', {
    recreates: 'it is **deleted and created again**',
    uninstalls: 'the release is **uninstalled** and installed again',
    fails: 'it stays as it was',
  }],
  install: ['The API server refuses an object of a new release', { uninstalls: 'the release is **uninstalled**', fails: 'it is not created' }],
  large: ['An object is larger than 256 KiB: it is refused, except in these cases', { applies: 'it is applied' }],
};

const nameOf = (tool: Controller): string => (tool === 'Helm' ? 'helmfile' : tool);

function line({ tools, when, effect, unless, rest, isRead }: Row, effects: Record<string, string>, rows: readonly Row[]): string {
  const isOnly = rows.filter((each) => each.tools.includes(tools[0])).length === 1;
  const condition = when.map(({ description }) => description).join('; and ') || (isOnly ? 'always' : 'otherwise');
  const result = [effects[effect], rest, unless && `but ${unless}`].filter(Boolean).join('; ');
  return `| ${tools.map(nameOf).join(', ')} | ${condition} | ${result}${isRead ? ' (*read*)' : ''} |`;
}

const tables = (): string => Object.entries(SECTIONS).map(([event, [title, effects]]) => {
  const rows: readonly Row[] = TABLE[event as Event];
  return [`### ${title}`, '', '| tool | if | then |', '|---|---|---|', ...rows.map((row) => line(row, effects, rows))].join('\n');
}).join('\n\n');

test('the page has all rows', () => {
  const wanted = readFileSync(PAGE, 'utf8')
    .replace(/(<!-- Generated .*\n)[^]*(<!-- End)/, (_, start, end) => `${start}\n${tables()}\n\n${end}`);
  if (process.env.REWRITE) writeFileSync(PAGE, wanted);
  expect(readFileSync(PAGE, 'utf8')).toBe(wanted);
});
