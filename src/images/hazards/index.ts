/** Finds the parameters that a server accepts, and that harm it. Synthesis and `plan` warn of them, and they take ticks. */
import { perObject } from '../../manifest/per-object';
import { CASSANDRA_HAZARDS, ETCD_HAZARDS, NATS_HAZARDS, SEARCH_HAZARDS, ZOOKEEPER_HAZARDS } from './clusters';
import type { Hazard, HazardTable, Risk, Setup } from './hazard';
import { KAFKA_HAZARDS } from './kafka';
import { MONGODB_HAZARDS } from './mongodb';
import { MARIADB_HAZARDS, MYSQL_HAZARDS } from './mysql';
import { POSTGRESQL_HAZARDS } from './postgresql';
import { VALKEY_HAZARDS } from './valkey';
import type { Assignment } from '../parameters/dialect';

const TABLES = new Map<string, HazardTable>([
  ['cassandra', CASSANDRA_HAZARDS],
  ['elasticsearch', SEARCH_HAZARDS],
  ['etcd', ETCD_HAZARDS],
  ['kafka', KAFKA_HAZARDS],
  ['mariadb', MARIADB_HAZARDS],
  ['mongodb', MONGODB_HAZARDS],
  ['mysql', MYSQL_HAZARDS],
  ['nats', NATS_HAZARDS],
  ['opensearch', SEARCH_HAZARDS],
  ['postgresql', POSTGRESQL_HAZARDS],
  ['redis', VALKEY_HAZARDS],
  ['valkey', VALKEY_HAZARDS],
  ['zookeeper', ZOOKEEPER_HAZARDS],
]);

export interface HarmfulParameter {
  readonly name: string;
  /** Three clauses. */
  readonly text: string;
  readonly harm: string;
  readonly advice: string;
  /** Absent for a value that may be a password. */
  readonly value?: string;
  readonly risks: readonly Risk[];
}

export interface OpenValue {
  readonly name: string;
  /** Those of all its harmful values. */
  readonly risks: readonly Risk[];
}

/** The kubelet, Flux or a template fills these in. */
export const isPlaceholder = (value: string): boolean => /\$[({]|\{\{/.test(value);

/** A longer or freer text can have a password. */
const SHORT_VALUE = /^[\w .-]{0,20}$/;

/** The parameters under the names of the table. A later value of a parameter wins. */
export const normalized = (engine: string, assignments: Iterable<Assignment>): ReadonlyMap<string, string> =>
  new Map([...assignments].flatMap(TABLES.get(engine)?.normalize ?? ((assignment) => [assignment])));

const possibleHazards = (engine: string, setup: Setup): Hazard[] =>
  (TABLES.get(engine)?.hazards ?? []).filter(
    ({ needs = [], images }) => needs.every((fact) => setup[fact]) && (images?.test(setup.image ?? '') ?? true),
  );

export function findHazards(engine: string, assignments: Iterable<Assignment>, setup: Setup): HarmfulParameter[] {
  const given = normalized(engine, assignments);
  const possible = possibleHazards(engine, setup);
  return [...given].flatMap(([name, value]) => {
    const isHarmful = ({ when }: Hazard): boolean =>
      when === undefined || (!isPlaceholder(value) && when(value.trim().toLowerCase(), given));
    const hazard = possible.find((each) => hasName(each, name) && isHarmful(each));
    if (hazard === undefined) return [];
    const { when, harm, advice = `leave ${name} out`, risks = [] } = hazard;
    if (!when || !SHORT_VALUE.test(value)) return { name, text: `${name} is set`, harm, advice, risks };
    return { name, text: `${name} is '${value}'`, value, harm, advice, risks };
  });
}

/** The parameters whose value the manifests leave open, although some values change a guarantee about outages. */
export function findOpenValues(engine: string, assignments: Iterable<Assignment>, setup: Setup): OpenValue[] {
  const risky = possibleHazards(engine, setup).filter(({ risks = [] }) => risks.some((risk) => risk !== 'unknown'));
  return [...normalized(engine, assignments)]
    .filter(([name, value]) => isPlaceholder(value) && risky.some((each) => hasName(each, name)))
    .map(([name]) => ({ name, risks: risky.flatMap((each) => (hasName(each, name) ? each.risks! : [])) }));
}

const patternOf = perObject(({ names }: Hazard) => new RegExp(`^(?:${names.trim().replace(/\s+/g, '|')})$`));

const hasName = (hazard: Hazard, name: string): boolean => patternOf(hazard).test(name);
