import { RequestError } from '../base/request';
import { isNamed } from '../manifest/named';

interface Named {
  readonly namespace: string;
  readonly name: string;
}

const fullName = ({ namespace, name }: Named): string => `${namespace}/${name}`;

/** The sets with this name, at least one. */
export function setsNamed<T extends Named>(sets: readonly T[], asked: string | undefined): readonly T[] {
  if (sets.length === 0) throw new RequestError('there is no StatefulSet among the objects given');
  const meant = sets.filter((set) => isNamed(set, asked));
  if (meant.length === 0)
    throw new RequestError(`unknown StatefulSet ${asked}; known are ${sets.map(fullName).join(', ')}`);
  return meant;
}

/**
 * The only one of these sets. Throws a RequestError if there are several.
 *
 * @param how how the caller names a set, for the error message
 */
export function theOne<T extends Named>(meant: readonly T[], how = 'as `set`'): T {
  const [set, ...others] = meant;
  if (others.length === 0) return set;
  throw new RequestError(
    `there is more than one StatefulSet: name one ${how}; known are ${meant.map(fullName).join(', ')}`,
  );
}
