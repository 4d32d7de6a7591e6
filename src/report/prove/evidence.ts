/** The facts behind each stated guarantee, for `--verbose`. */
import { inProse } from '../../base/format';
import type { Evidence } from '../../prove/report';
import { wrap } from '../format/layout';
import type { Fact } from '../../prove/evidence';

const MOST_OBJECTS = 4;

function factLines({ name, state, isAgainst, text, objects }: Fact): string[] {
  const more = objects.length > MOST_OBJECTS ? [`${objects.length - MOST_OBJECTS} more`] : [];
  const sources = objects.length === 0 ? '' : ` (${inProse([...objects.slice(0, MOST_OBJECTS), ...more])})`;
  return wrap(text + sources, `    ${name.padEnd(11)}${(isAgainst ? 'against' : state).padEnd(9)}`);
}

export const evidenceLines = (evidence: readonly Evidence[] = []): string[] =>
  evidence.flatMap(({ guarantee, facts }) => [`  The evidence for "${guarantee}":`, ...facts.flatMap(factLines), '']);
