/** The answer of synthesis and `plan` to one edit, in the words of the page. */
import { Chart, Size, Testing } from 'cdk8s';
import { ADD_DATABASE, OPTIONS, PROPERTIES, Row, rowOf } from './rows';
import { StatefulDatabase } from '../../src';
import { declare, Descriptor, engineOf, secretsOf } from '../engines/shared/descriptor';
import { planOf } from '../plan/manifests';
import { withoutProperties } from '../constructs/support';
import { objectsIn } from '../../src/input/units/yaml-objects';

interface Edited {
  readonly engine: Descriptor;
  readonly name: string;
  readonly row: Row;
  readonly isOption: boolean;
}

/** Undefined if the construct refuses it. */
function manifests({ engine: descriptor, name, row, isOption }: Edited, value: unknown): string | undefined {
  const chart = new Chart(Testing.app(), 'test', { namespace: 'shop' });
  try {
    const engine = engineOf(descriptor, { ...row.options, ...(isOption && value !== undefined && { [name]: value }) });
    const given = typeof value === 'function' ? value(engine) : value;
    const filled = typeof given === 'string' ? given.replace('IMAGE', engine.image) : given;
    const own = value === undefined ? {} : { ...row.along, ...(name in PROPERTIES && { [name]: filled }) };
    const servers = new StatefulDatabase(chart, 'db', {
      engine,
      replicas: 3,
      storage: Size.gibibytes(10),
      ...secretsOf(descriptor),
      ...row.props,
      ...own,
    });
    if (name === ADD_DATABASE) for (const each of filled ?? []) declare(descriptor, servers, each);
    return Testing.synth(chart)
      .map((each) => JSON.stringify(each))
      .join('\n---\n');
  } catch (error) {
    if (!/test\/db/.test((error as Error).message)) throw error;
    return undefined;
  }
}

/** These ask whether an edit is meant. They say nothing about its effect on the servers. */
const ONLY_TO_ACCEPT = ['losses', 'parameters', 'protection'];

export function outcome(old: string | undefined, written: string | undefined): string {
  if (old === undefined || written === undefined) return '-';
  const [before, after] = [old, written].map((text) => JSON.stringify(withoutProperties(objectsIn(text))));
  if (before === after) return 'nothing';
  const { sets, objects } = planOf(old, written);
  const all = [...sets, ...objects].flatMap(({ consequences = [] }) => consequences);
  const rules = all
    .filter(({ rule, fails }) => fails && !ONLY_TO_ACCEPT.includes(rule))
    .map(({ rule }) => `\`${rule}\``);
  if (rules.length > 0) return rules[0];
  if (sets.some(({ rollout, deleted = [] }) => rollout && deleted.length > 0)) return 'rolls';
  return all.some(({ details }) => details.some(({ label }) => label === 'to apply')) ? 'next restart' : 'live';
}

/** The old and the new manifests when the property is added, changed and removed. */
export function versionsOf(engine: Descriptor, name: string): [string | undefined, string | undefined][] {
  const edited = { engine, name, isOption: name in OPTIONS[engine.name]![1], row: rowOf(engine, name) };
  const { values, isRequired } = edited.row;
  const [without, first, second] = [
    isRequired ? undefined : manifests(edited, undefined),
    ...values.map((value) => manifests(edited, value)),
  ];
  return [
    [without, first],
    [first, second],
    [first, without],
  ];
}

/** The answers of `plan` in one row. */
export function planRow(engine: Descriptor, name: string): string[] {
  return versionsOf(engine, name).map(([before, after]) => outcome(before, after));
}
