/** The lines of a plan that name what it did not check. */
import type { NotChecked, ObjectPlan, Plan } from '../../plan/report';
import { counted } from '../format/layout';

/** Further names are only counted. JSON has all. */
const MOST_NAMES = 6;

export function listed(names: readonly string[]): string {
  const more = names.length - MOST_NAMES;
  return more <= 1 ? names.join(', ') : `${names.slice(0, MOST_NAMES).join(', ')} and ${more} more`;
}

export function notCheckedLines({ objects, notChecked = [], diagnostics }: Plan): string[] {
  const covered = new Set(notChecked.flatMap((checked) => checked.objects ?? []));
  const nameOf = ({ kind, name }: ObjectPlan): string => `${kind} ${name}`;
  const unknown = objects.filter(
    (object) => object.unchecked && object.outcome !== 'refused' && !covered.has(nameOf(object)),
  );
  const titles = (plans: typeof unknown): string[] => [
    ...new Set(plans.map((plan) => `${nameOf(plan)}${plan.outcome === 'left' ? ' (removed)' : ''}`)),
  ];
  const withSchema = titles(unknown.filter(({ hasSchema }) => hasSchema));
  const withoutSchema = titles(unknown.filter(({ hasSchema }) => !hasSchema));
  const unopened = notChecked.filter(({ needsFetch }) => needsFetch);
  const others = notChecked.filter(({ needsFetch }) => !needsFetch);
  const namesOf = (all: readonly NotChecked[]): string => listed([...new Set(all.map(({ name }) => name))]);
  const shown = new Set(diagnostics.flatMap(({ internal }) => internal?.notProved.name ?? []));
  const above = others.filter(({ name }) => shown.has(name));
  const explained = others.filter(({ name }) => !shown.has(name));
  const releases = new Set(unopened.map(({ name }) => name)).size;
  const were = counted(releases, 'release was', 'releases were');
  const lines: string[] = [];
  if (withSchema.length > 0) lines.push(`Only the schema was checked for ${listed(withSchema)}.`);
  if (withoutSchema.length > 0) {
    lines.push(`Not checked: ${listed(withoutSchema)}. The effects of such a change are not known.`);
  }
  if (releases !== 0) lines.push(`Not checked: ${were} not opened without --fetch: ${namesOf(unopened)}.`);
  if (above.length > 0) lines.push(`Not checked: ${namesOf(above)}: see above.`);
  return [
    ...lines,
    ...[...Map.groupBy(explained, ({ reason, advice }) => JSON.stringify([reason, advice])).values()].map(
      (same) => `Not checked: ${namesOf(same)}, because ${same[0].reason}; ${same[0].advice}.`,
    ),
  ];
}
