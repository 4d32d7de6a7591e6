/** The lines of a plan that name what it did not check. */
import { groupedBy } from '../../manifest/grouped';
import type { NotChecked, ObjectPlan, Plan } from '../../plan/report';
import { counted } from '../format/layout';

/** Further names are only counted. JSON has all. */
const MOST_NAMES = 6;

function listed(names: readonly string[]): string {
  const more = names.length - MOST_NAMES;
  return more <= 1 ? names.join(', ') : `${names.slice(0, MOST_NAMES).join(', ')} and ${more} more`;
}

export function notCheckedLines({ objects, notChecked = [], diagnostics }: Plan): string[] {
  const covered = new Set(notChecked.flatMap((each) => each.objects ?? []));
  const nameOf = ({ kind, name }: ObjectPlan): string => `${kind} ${name}`;
  const unknown = objects.filter((each) => each.unchecked && each.outcome !== 'refused' && !covered.has(nameOf(each)));
  const [partly, not] = [true, false].map((isKnown) => [
    ...new Set(
      unknown
        .filter(({ hasSchema = false }) => hasSchema === isKnown)
        .map((each) => `${nameOf(each)}${each.outcome === 'left' ? ' (removed)' : ''}`),
    ),
  ]);
  const [unopened, others] = [true, false].map((needs) =>
    notChecked.filter(({ needsFetch = false }) => needsFetch === needs),
  );
  const namesOf = (all: readonly NotChecked[]): string => listed([...new Set(all.map(({ name }) => name))]);
  const shown = new Set(diagnostics.flatMap(({ internal }) => internal?.notProved.name ?? []));
  const [above, explained] = [true, false].map((isShown) => others.filter(({ name }) => shown.has(name) === isShown));
  const releases = new Set(unopened.map(({ name }) => name)).size;
  const were = counted(releases, 'release was', 'releases were');
  return [
    ...(partly.length === 0 ? [] : [`Only the schema was checked for ${listed(partly)}.`]),
    ...(not.length === 0 ? [] : [`Not checked: ${listed(not)}. The effects of such a change are not known.`]),
    ...(releases === 0 ? [] : [`Not checked: ${were} not opened without --fetch: ${namesOf(unopened)}.`]),
    ...(above.length === 0 ? [] : [`Not checked: ${namesOf(above)}: see above.`]),
    ...[...groupedBy(explained, ({ reason, advice }) => JSON.stringify([reason, advice])).values()].map(
      (same) => `Not checked: ${namesOf(same)}, because ${same[0].reason}; ${same[0].advice}.`,
    ),
  ];
}
