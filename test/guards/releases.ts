/** The guards as each release has written them. */
import { existsSync, readdirSync } from 'fs';
import { join } from 'path';
import { frozenObjects } from '../released/frozen';

const RELEASED = join(__dirname, '../released');

export const GUARD_RELEASES = readdirSync(RELEASED).filter((name) => existsSync(join(RELEASED, name, 'guards')));

export const releasedFile = (release: string, name: string): string => join(RELEASED, release, 'guards', name);

/** `shared` is the output of `explain guards`. Each other form has the StatefulSets `db` and `orders`. */
export const releasedGuards = (release: string, form: 'shared' | 'own' | 'no-namespace' | 'installed'): any[] =>
  frozenObjects(releasedFile(release, `${form}.yaml.gz`)).filter(Boolean);

const isPolicyOfDb = ({ kind, metadata }: any): boolean =>
  kind.startsWith('ValidatingAdmissionPolicy') && !metadata.name.includes('orders');

/** The policies that the StatefulSet `db` of 1.7.0 wrote for itself. Clusters still have them. */
export function ownPolicies(namespace?: string): any[] {
  const policies = releasedGuards('1.7.0', namespace === undefined ? 'no-namespace' : 'own').filter(isPolicyOfDb);
  return JSON.parse(JSON.stringify(policies).replaceAll(/\bshop\b/g, namespace ?? 'shop'));
}
