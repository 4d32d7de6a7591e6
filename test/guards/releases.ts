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
