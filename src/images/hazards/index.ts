/** Finds the parameters that a server accepts, and that harm it. Synthesis and `plan` warn of them. */
import type { Hazard, HazardTable, Setup } from './hazard';
import { MONGODB_HAZARDS } from './mongodb';
import { MARIADB_HAZARDS, MYSQL_HAZARDS } from './mysql';
import { POSTGRESQL_HAZARDS } from './postgresql';
import { VALKEY_HAZARDS } from './valkey';
import type { Assignment } from '../parameters/dialect';

const TABLES = new Map<string, HazardTable>([
  ['mariadb', MARIADB_HAZARDS],
  ['mongodb', MONGODB_HAZARDS],
  ['mysql', MYSQL_HAZARDS],
  ['postgresql', POSTGRESQL_HAZARDS],
  ['redis', VALKEY_HAZARDS],
  ['valkey', VALKEY_HAZARDS],
]);

export interface HarmfulParameter {
  readonly name: string;
  /** Three clauses. */
  readonly text: string;
  readonly harm: string;
  readonly advice: string;
}

/** The kubelet, Flux or a template fills these in. */
const PLACEHOLDER = /\$[({]|\{\{/;

/** A longer or freer text can have a password. */
const SHORT_VALUE = /^[\w .-]{0,20}$/;

/** @param assignments a later value of a parameter wins */
export function findHazards(engine: string, assignments: Iterable<Assignment>, setup: Setup): HarmfulParameter[] {
  const table = TABLES.get(engine);
  if (table === undefined) return [];
  const given = new Map([...assignments].flatMap(table.normalize));
  const possible = table.hazards.filter(
    ({ needs = [], images }) => needs.every((fact) => setup[fact]) && (images?.test(setup.image ?? '') ?? true),
  );
  return [...given].flatMap(([name, value]) => {
    const isHarmful = ({ when }: Hazard): boolean =>
      when === undefined || (!PLACEHOLDER.test(value) && when(value.trim().toLowerCase(), given));
    const hazard = possible.find((each) => hasName(each, name) && isHarmful(each));
    if (hazard === undefined) return [];
    const { when, harm, advice = `leave ${name} out` } = hazard;
    return { name, text: when && SHORT_VALUE.test(value) ? `${name} is '${value}'` : `${name} is set`, harm, advice };
  });
}

const hasName = ({ names }: Hazard, name: string): boolean =>
  new RegExp(`^(?:${names.trim().replace(/\s+/g, '|')})$`).test(name);
