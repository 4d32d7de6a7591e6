import type { Runbook } from '../../manifest/diagnostic';
import type { SetReport } from '../../prove/report';
import { table } from '../format/layout';

const entriesOf = ({ cells, diagnostics, aside }: SetReport): Runbook[] => {
  if (aside !== undefined) return [];
  return [
    ...cells.flatMap(({ accepted, diagnostic }) => (accepted === undefined ? (diagnostic?.runbook ?? []) : [])),
    ...diagnostics.flatMap(({ runbook: entry }) => entry ?? []),
  ];
};

export const hasRunbook = (sets: readonly SetReport[]): boolean => sets.some((set) => entriesOf(set).length > 0);

/** Limits that no manifest avoids, once for all sets: the event, its effect and a command for the first set. */
export function runbook(sets: readonly SetReport[]): string[] {
  const entries = new Map<string, Runbook>();
  for (const set of sets) {
    for (const entry of entriesOf(set)) if (!entries.has(entry.event)) entries.set(entry.event, entry);
  }
  if (entries.size === 0) return [];
  const sorted = [...entries.values()].sort((a, b) => (a.event < b.event ? -1 : 1));
  const [first, ...rest] = sorted.map(({ event, effect, action }) => [event, effect, action]);
  const example =
    sets.length > 1 ? `; the commands are for ${sets.find((set) => entriesOf(set).length > 0)!.name}` : '';
  return [`For your runbook (no manifest prevents these${example}):`, ...table(first, rest, '  '), ''];
}
