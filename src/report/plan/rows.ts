/** The rows that all outputs of a plan show. */
import { labelText } from './labels';
import { namespaceOption } from '../../advice/kubectl';
import type { Affected, Detail } from '../../plan/report';

/** An object has a row of its own for what comes after the steps that replace a refused change. */
export const momentsOf = (affected: readonly Affected[]): Affected[] =>
  affected.flatMap((each) => {
    const now = { ...each, consequences: each.consequences.filter(({ afterSteps }) => !afterSteps) };
    const later = each.consequences.filter(({ afterSteps }) => afterSteps);
    return later.length === 0 ? [now] : [now, { ...each, changes: ['after these steps'], consequences: later }];
  });

/** The same change in several units, such as the overlays of three environments, has one row. */
export function rowsOf(affected: readonly Affected[]): Affected[] {
  const seen = new Map<string, number>();
  const groups = Map.groupBy(momentsOf(affected), (each) => {
    const change = changeOf(each);
    // Equal changes of several objects in one unit are not the same change.
    const inUnit = JSON.stringify([each.unit, change]);
    const count = (seen.get(inUnit) ?? 0) + 1;
    seen.set(inUnit, count);
    return `${count} ${change}`;
  });
  const rows = [...groups.values()].flatMap((alike) => (alike.length === 1 ? alike : together(alike)));
  // The consequences after the steps of an object follow its row.
  const later = Map.groupBy(rows.filter(isLater), keyOf);
  const now = rows.filter((row) => !isLater(row));
  const followed = new Set(now.map(keyOf));
  return [
    ...now.flatMap((row) => [row, ...(later.get(keyOf(row)) ?? [])]),
    ...rows.filter((row) => isLater(row) && !followed.has(keyOf(row))),
  ];
}

const isLater = ({ consequences: [first] }: Affected): boolean => first.afterSteps === true;

/** The same for all rows of an object. */
export const keyOf = ({
  kind,
  unit,
  namespace,
  name,
}: Pick<Affected, 'kind' | 'unit' | 'namespace' | 'name'>): string => JSON.stringify([kind, unit, namespace, name]);

/** Equal for objects that differ only in their unit, name, namespace and number of pods. */
const changeOf = (affected: Affected): string => {
  const { kind = '', changes, consequences } = affected;
  const found = consequences.map(({ rule, headline, fails, accepted }) => [rule, headline, fails, accepted]);
  return withoutNames(affected, [kind, changes, found]);
};

const withoutNames = (of: Affected, value: unknown): string =>
  JSON.stringify(value)
    .replaceAll(of.name, 'NAME')
    .replaceAll(namespaceOption(of) || ' -n default', '');

const linesIn = ({ consequences }: Affected): Detail[] => consequences.flatMap(({ details }) => details);

/** The row that most of them would have, and what differs for the others. */
function together(alike: readonly Affected[]): Affected[] {
  const byDetails = Map.groupBy(alike, (affected) => withoutNames(affected, linesIn(affected)));
  const [shown] = [...byDetails.values()].reduce((most, each) => (each.length > most.length ? each : most));
  const known = linesIn(shown).map((detail) => withoutNames(shown, detail));
  const others = alike
    .filter((affected) => affected !== shown)
    .map((each) => ({
      each,
      other: linesIn(each).filter((line) => !known.includes(withoutNames(each, line))),
    }));
  const same = others.filter(({ other }) => other.length === 0);
  const different = others.filter(({ other }) => other.length > 0);
  // Steps that differ need a row of their own.
  const inline = different.filter(({ other }) => other.every(({ lines }) => lines.length === 1));
  const apart = different.filter(({ other }) => other.some(({ lines }) => lines.length !== 1));
  const details: Detail[] = [
    ...(same.length === 0
      ? []
      : [{ label: 'also in', lines: [same.map(({ each }) => placeOf(each, shown)).join(', ')] }]),
    ...inline.map(({ each, other }) => ({
      label: 'also in',
      lines: [
        `${placeOf(each, shown)}: ${other.map(({ label, lines }) => `${labelText(label)} ${lines[0]}`).join('; ')}`,
      ],
    })),
  ];
  const { consequences } = shown;
  const last = consequences.at(-1)!;
  return [
    { ...shown, consequences: [...consequences.slice(0, -1), { ...last, details: [...last.details, ...details] }] },
    ...apart.map(({ each }) => each),
  ];
}

/** With what differs in the commands, which are shown for one of them. */
function placeOf({ unit = '', name, namespace }: Affected, shown: Affected): string {
  const hasCommands = linesIn(shown).some(({ commands }) => commands !== undefined);
  const own = [
    ...(name === shown.name ? [] : [name]),
    ...(hasCommands && namespace !== shown.namespace ? [`-n ${namespace}`] : []),
  ];
  return own.length === 0 ? unit : `${unit} (${own.join(' ')})`;
}
