import type { SetReport } from '../../prove/report';
import { counted } from '../format/layout';

/**
 * A title for each of the sets of which something is said: its name, with its place if that is not said of all sets of
 * this name.
 */
export function titlesOf(meant: readonly SetReport[], all: readonly SetReport[]): string[] {
  const included = new Set(meant);
  const others = all.filter((set) => !included.has(set));
  const othersByName = Map.groupBy(others, ({ name }) => name);
  return meant.map((set) => {
    const namesakes = othersByName.get(set.name);
    return namesakes === undefined ? set.name : titleBeside(set, namesakes);
  });
}

function titleBeside({ name, namespace, unit, where }: SetReport, namesakes: readonly SetReport[]): string {
  if (unit !== undefined && namesakes.every((other) => other.unit !== unit)) return `${name} in ${unit}`;
  if (namesakes.every((other) => other.namespace !== namespace)) return `${namespace}/${name}`;
  return `${namespace}/${name} in ${unit ?? where.file}`;
}

/** How many names a list has. The others are counted. */
const NAMED = 6;

export function listed(names: readonly string[], most = NAMED): string {
  const all = [...new Set(names)];
  return `${all.slice(0, most).join(', ')}${all.length > most ? ` and ${counted(all.length - most, 'other')}` : ''}`;
}
