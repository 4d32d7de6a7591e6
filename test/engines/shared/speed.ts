import { textOf } from '../../docs/manual';

/** The options of the line that chooses speed, from the section "Speed" of an engine's page. */
export function chooseSpeed(engine: 'clickhouse' | 'kafka' | 'valkey'): { configuration: { [name: string]: string } } {
  const section = textOf(`reference/engines/${engine}`).split('\n## Speed\n')[1];
  return new Function(`return { ${/`(configuration: [^`]+)`/.exec(section)![1]} };`)();
}
