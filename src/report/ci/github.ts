import type { Alert, Alerts } from './alerts';
import { editedAt } from '../../manifest/diagnostic';

/** GitHub shows this many annotations of each level for a step, and drops the rest (actions/toolkit#734). */
const SHOWN = 10;

const COMMANDS = { error: 'error', warning: 'warning', note: 'notice' } as const;

/** Workflow commands, which GitHub shows as annotations at the lines that they name. */
export function annotations({ alerts, undecided }: Alerts): string {
  const open = alerts.filter(({ accepted }) => accepted === undefined);
  const lines = (['error', 'warning', 'note'] as const).flatMap((level) => {
    const first =
      level === 'note' ? undecided.slice(0, 1).map((text) => `::notice title=Undecided::${data(text)}`) : [];
    const all = [...first, ...open.filter((alert) => alert.level === level).map(annotation)];
    if (all.length <= SHOWN) return all;
    return [
      ...all.slice(0, SHOWN - 1),
      `::${COMMANDS[level]}::${all.length - SHOWN + 1} more are in the log of this step`,
    ];
  });
  return lines.map((line) => `${line}\n`).join('');
}

function annotation({ level, rule, set, message, advice, where }: Alert): string {
  const at = where && editedAt(where);
  const properties = {
    ...(at === undefined ? {} : { file: at.file, line: at.line, col: at.column }),
    title: set === undefined ? rule : `${set}: ${rule}`,
  };
  const written = Object.entries(properties).map(([name, value]) => `${name}=${property(String(value))}`);
  return `::${COMMANDS[level]} ${written.join(',')}::${data(advice === undefined ? message : `${message}\n${advice}`)}`;
}

/** actions/toolkit, packages/core/src/command.ts: escapeData and escapeProperty. */
const data = (text: string): string => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
const property = (text: string): string => data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
