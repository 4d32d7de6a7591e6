import { boundsOf, leadOf, meaningOf, protectionOf } from './guarantee-list';
import { nameOf, outcomeOf } from './set-text';
import type { FailOn } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import type { Report, SetReport, Statement } from '../../prove/report';
import { harmless, join } from '../format/safe';

/**
 * The lists of all sets for a snapshot, with one statement on each line, so that a diff shows the one that changed. It
 * has no state counts, versions, places or suggestions: those change with the library.
 */
export const guaranteesSnapshot = (report: Report, failOn: FailOn = 'avoidable'): string =>
  join(harmless(report).sets.flatMap((set) => setLines(set, failOn)));

function setLines(set: SetReport, failOn: FailOn): string[] {
  const { status, failing } = outcomeOf(set, failOn);
  const rules = unique(failing.flat().map(({ diagnostic }) => diagnostic.rule));
  const head = `${nameOf(set)}: ${[status, ...rules].join(', ')}`;
  if (set.summary === undefined) return [head];
  const { statements } = set.summary;
  const proved = statements.filter((statement) => statement.status === 'proved');
  const bounds = proved.length === 0 ? [] : [`  Proved in a model, ${boundsOf(set.summary, proved)}.`];
  return [head, ...statements.map(statementLine), ...bounds, ...protectionOf([set]).map((line) => `  ${line}`)];
}

function statementLine(statement: Statement): string {
  const { topic, text, condition, exceptions } = statement;
  const lead = leadOf({ meaning: condition === undefined ? meaningOf(statement) : 'condition', topic });
  return `${lead}${text}${exceptions === undefined ? '' : `, except with ${exceptions.join(' or ')}`}`;
}
