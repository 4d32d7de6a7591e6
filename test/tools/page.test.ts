/** Goal: the tables of docs/reference/tools.md are those that `plan` decides by. */
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import type { Controller, Effects, Event, Row } from '../../src/plan/tools/row';
import { TABLE } from '../../src/plan/tools/table';

const PAGE = join(__dirname, '../../docs/reference/tools.md');

const SECTIONS: { [E in Event]: [title: string, effects: Record<Effects[E], string>] } = {
  dropped: ['The new manifests lack an object', { keeps: 'stays', deletes: '**deleted**' }],
  removed: [
    'A Kustomization, HelmRelease, Application or entry of a helmfile is removed',
    { leaves: 'stay', uninstalls: '**uninstalled**' },
  ],
  reconfigured: ['The settings of a release change', { uninstalls: '**uninstalled**', fails: 'refused' }],
  uninstalled: ['An object is uninstalled', { keeps: 'stays', deletes: '**deleted**' }],
  synced: [
    'Both versions have an object: it is updated, except in these cases',
    {
      drops: 'treated as missing from the new manifests',
      skips: 'unchanged',
      recreates: '**deleted and created again** in every sync',
      replaces: 'replaced as a whole, which fails for a bound PVC',
      fails: 'unchanged',
    },
  ],
  refused: [
    'The API server or a webhook refuses an update as invalid',
    {
      recreates: '**deleted and created again**',
      uninstalls: 'the release is **uninstalled** and installed again',
      fails: 'unchanged',
    },
  ],
  install: [
    'The API server rejects an object of a new release',
    { uninstalls: 'the release is **uninstalled**', fails: 'not created' },
  ],
  large: ['An object is larger than 256 KiB: it is refused, except in these cases', { applies: 'applied' }],
};

/** The subject of the last column, if that is not one object. */
const SUBJECTS: { [E in Event]?: string } = { removed: 'its objects', reconfigured: 'the old release' };

const nameOf = (tools: readonly Controller[]): string =>
  tools.includes('Helm') ? (tools.length > 1 ? 'Helm' : 'helmfile') : tools.join(', ');

/** Neighbouring rows with the same tool and result share a line. */
function linesOf(rows: readonly Row[], effects: Record<string, string>): string[] {
  const lines: { tool: string; conditions: string[]; result: string }[] = [];
  for (const { tools, when, effect, unless, rest, isRead } of rows) {
    const isOnly = rows.filter((each) => each.tools.includes(tools[0])).length === 1;
    const condition = when.map(({ description }) => description).join('; and ') || (isOnly ? 'always' : 'otherwise');
    const result =
      [effects[effect], rest, unless && `but ${unless}`].filter(Boolean).join('; ') + (isRead ? ' (*read*)' : '');
    const last = lines.at(-1);
    if (
      last?.tool === nameOf(tools) &&
      last.result === result &&
      when.length === 1 &&
      !last.conditions[0].includes(';')
    ) {
      last.conditions.push(condition);
    } else {
      lines.push({ tool: nameOf(tools), conditions: [condition], result });
    }
  }
  return lines.map(({ tool, conditions, result }) => `| ${tool} | ${conditions.join(', or ')} | ${result} |`);
}

const tables = (): string =>
  Object.entries(SECTIONS)
    .map(([event, [title, effects]]) =>
      [
        `### ${title}`,
        '',
        `| tool | if | ${SUBJECTS[event as Event] ?? 'the object'} |`,
        '|---|---|---|',
        ...linesOf(TABLE[event as Event], effects),
      ].join('\n'),
    )
    .join('\n\n');

test('the page has all rows', () => {
  const wanted = readFileSync(PAGE, 'utf8').replace(
    /(<!-- Generated .*\n)[^]*(<!-- End)/,
    (_, start, end) => `${start}\n${tables()}\n\n${end}`,
  );
  if (process.env.REWRITE) writeFileSync(PAGE, wanted);
  expect(readFileSync(PAGE, 'utf8')).toBe(wanted);
});
