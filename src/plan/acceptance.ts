/** Consequences that the user accepts, with a reason. */
import { type Affected, affectedBy, type Consequence, type Plan, qualifiedName } from './report';
import { RequestError } from '../base/request';
import type { Diagnostic, Location } from '../manifest/diagnostic';
import { unusedAcceptance } from '../prove/verdict/accept';
import { isNamed } from '../manifest/named';

export interface Acceptance {
  /** A rule, such as `quorum`, for every object; or `etcd/quorum`, or `default/etcd/quorum`, for one. */
  readonly id: string;
  readonly reason: string;
  /** The place in a settings file. Such an acceptance outlives the change, so it may match nothing. */
  readonly where?: Location;
  /** A later commit may mend what this one accepts, and the message cannot be taken back. */
  readonly isInCommit?: true;
}

/** Begins the line of a commit message that accepts a consequence. */
export const ACCEPT_TRAILER = 'Stateful-Accept';

export interface Accepted extends Pick<Plan, 'sets' | 'objects'> {
  /** Warnings about acceptances in a settings file that match nothing. */
  readonly unused: readonly Diagnostic[];
}

/** Throws a RequestError if an acceptance from the command line matches nothing, because it is probably misspelt. */
export function applyAcceptances(
  { sets, objects }: Pick<Plan, 'sets' | 'objects'>,
  acceptances: readonly Acceptance[],
  failsOnWarning: boolean,
): Accepted {
  const used = new Set<Acceptance>();
  const markAccepted = (
    { name, namespace }: Pick<Affected, 'name' | 'namespace'>,
    consequence: Consequence,
  ): Consequence => {
    const suffix = `/${consequence.rule}`;
    const isMeant = (id: string): boolean =>
      id === consequence.rule ||
      (id.endsWith(suffix) && isNamed({ namespace: namespace ?? '', name }, id.slice(0, -suffix.length)));
    const isWarning = consequence.headline === 'WARNING';
    const fails = consequence.fails || (isWarning && failsOnWarning);
    const found = acceptances.filter(({ id }) => isMeant(id));
    for (const acceptance of found) used.add(acceptance);
    const [first] = found;
    if (first === undefined || !(fails || isWarning)) return { ...consequence, fails };
    return { ...consequence, fails, accepted: first.reason, ...(first.where && { acceptedAt: first.where }) };
  };
  const all = {
    sets: sets.map((set) => ({
      ...set,
      consequences: set.consequences.map((consequence) => markAccepted(set, consequence)),
    })),
    objects: objects.map((object) => {
      if (object.consequences === undefined) return object;
      return { ...object, consequences: object.consequences.map((consequence) => markAccepted(object, consequence)) };
    }),
  };
  const unused = acceptances.filter((acceptance) => !used.has(acceptance) && !acceptance.isInCommit);
  const misspelt = unused.find(({ where }) => where === undefined);
  if (misspelt !== undefined) throw matchesNothing(misspelt, affectedBy(all));
  return { ...all, unused: unused.map(unusedWarning) };
}

function unusedWarning({ id, where }: Acceptance): Diagnostic {
  const names = id.split('/');
  const set = names.slice(0, -1).join('/');
  return unusedAcceptance({ rule: `plan/${names.at(-1)}`, ...(set === '' ? {} : { set }), where: where! });
}

function matchesNothing({ id }: Acceptance, affected: readonly Affected[]): RequestError {
  const known = affected.flatMap((object) =>
    object.consequences.filter(({ fails }) => fails).map(({ rule }) => `${qualifiedName(object)}/${rule}`),
  );
  const there = known.length === 0 ? 'there is nothing to accept' : `there are ${known.join(', ')}`;
  return new RequestError(`--accept ${id} matches nothing; ${there}`);
}
