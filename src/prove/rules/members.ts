import { POD, found, maxReplicas, runningContainers } from './pods';
import type { LocatedContainer } from './pods';
import type { StaticRule } from './rule';
import { engineOf } from '../../images';
import { commandLine } from '../../images/container';
import type { Subject } from '../../subject';

const id = 'hygiene/members';

/** For engines with a fixed list of members: a pod that is missing from the list cannot join. */
export const members: StaticRule = {
  id,
  title: 'the list of members contains every replica',
  check: (subject, manifests) =>
    runningContainers(subject).flatMap((placed) => {
      const rule = engineOf(placed.container)?.members;
      const listed = listedIn(subject, placed);
      const last = subject.start + maxReplicas(subject, manifests) - 1;
      const most = Math.max(...listed);
      // A single name may be the address of the first member or of the pod itself, not a list.
      if (listed.length < 2 || most >= last) return [];
      const first = `${subject.name}-${most + 1}`;
      const end = `${subject.name}-${last}`;
      const missing = last - most === 1 ? `${first} is` : `${first} ${last - most === 2 ? 'and' : 'to'} ${end} are`;
      return [
        found(id, subject, placed.path.length > POD.length ? [...placed.path] : POD, {
          severity: 'error',
          message:
            `${missing} missing from the list of members of StatefulSet ${subject.name},` +
            ` which has ${listed.length}`,
          reason: rule!.why,
          advice: `write replicas: ${most - subject.start + 1}; ${rule!.instead}`,
        }),
      ];
    }),
};

/** The highest ordinal in a fixed list of members. Pods above it never became members. */
export function lastListed(subject: Subject): number | undefined {
  return runningContainers(subject)
    .map((placed) => listedIn(subject, placed))
    .find((listed) => listed.length > 1)
    ?.reduce((most, ordinal) => Math.max(most, ordinal));
}

/** The number of members in a fixed list, if they vote. Otherwise 0. */
export function listedVoters(subject: Subject): number {
  const last = subject.quorum === undefined ? undefined : lastListed(subject);
  return last === undefined ? 0 : last - subject.start + 1;
}

function listedIn(subject: Subject, placed: LocatedContainer): number[] {
  const rule = engineOf(placed.container)?.members;
  return rule === undefined ? [] : ordinalsIn(subject, listIn(placed, rule.names));
}

/** The command line or the variable with the list. */
function listIn({ container }: LocatedContainer, names: RegExp): string {
  const line = commandLine(container);
  const variables = (container.env ?? []).filter(({ name }) => names.test(name)).map(({ value = '' }) => value);
  return [...(names.test(line) ? [line] : []), ...variables].join(' ');
}

/** The ordinals of the set's pods in a text, from names such as `db-0` and ranges such as `db-{0...3}`. */
function ordinalsIn({ name }: Subject, text: string): number[] {
  const own = name.replace(/[.]/g, '\\.');
  const single = [...text.matchAll(new RegExp(`(?<![\\w-])${own}-(\\d{1,4})(?![\\w-])`, 'g'))].map(([, ordinal]) =>
    Number(ordinal),
  );
  const ranges = [...text.matchAll(new RegExp(`(?<![\\w-])${own}-\\{(\\d{1,4})\\.{3}(\\d{1,4})\\}`, 'g'))].flatMap(
    ([, from, to]) => Array.from({ length: Math.max(0, Number(to) - Number(from) + 1) }, (_, n) => Number(from) + n),
  );
  return [...new Set([...single, ...ranges])];
}
