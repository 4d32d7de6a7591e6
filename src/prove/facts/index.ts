/** The one function that establishes each fact. `prove`, `plan` and `diagnose` differ only in the subject that they give. */
import { backups } from './backups';
import { clients } from './clients';
import { controller } from './controller';
import { copies } from './copies';
import { deadline } from './deadline';
import { evictions } from './evictions';
import { type Finder, type Finding, type Question, unknown } from './fact';
import { failover } from './failover';
import { moves } from './moves';
import { placement } from './placement';
import { replicas } from './replicas';
import { settings } from './settings';
import { store } from './store';
import { volumes } from './volumes';
import type { FactName } from '../evidence';

const FINDERS: { readonly [name in FactName]: Finder } = {
  replicas,
  placement,
  volumes,
  settings,
  copies,
  failover,
  clients,
  backups,
  store,
  evictions,
  moves,
  deadline,
  controller,
};

export type NamedFinding = Finding & { readonly name: FactName };

export const establish = (names: readonly FactName[], question: Question): NamedFinding[] =>
  names.flatMap((name) => {
    const found = FINDERS[name](question);
    const silence = unknown(`nothing is known about the ${name}`, 'report that as a bug of the checker');
    return (found.length > 0 ? found : [silence]).map((finding) => ({ name, ...finding }));
  });
