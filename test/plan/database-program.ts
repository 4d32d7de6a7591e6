/** A database with an application, by the present code or by a release, and the lines of its plan. */
import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { planOf } from './manifests';
import * as present from '../../src';
import { affectedBy } from '../../src/plan/report';
import { textOf } from '../guards/program';

export type Props = Partial<present.StatefulDatabaseProps>;

export function program(props: Props = {}, { library = present, isConnected = true, shop = {} } = {}): string {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const engine = library.Engine.postgresql({ version: '17' });
  const usual = { engine, replicas: 3, storage: Size.gibibytes(10) };
  const database = new library.StatefulDatabase(chart, 'db', { ...usual, ...props });
  const api = new kplus.Deployment(chart, 'api', { metadata: { name: 'api' }, containers: [{ image: 'shop:42' }] });
  if (isConnected) database.addDatabase('shop', shop).connect(api);
  return `${textOf(Testing.synth(chart))}\n`;
}

export function planned(before: string, after: string): { exitCode: number; lines: string[]; commands: string[] } {
  const plan = planOf(before, after);
  const consequences = affectedBy(plan).flatMap((each) => each.consequences);
  const lines = consequences.flatMap(({ rule, details }) =>
    details.map((each) => `${rule} ${each.label}: ${each.lines.join(' ')}`),
  );
  const commands = consequences.flatMap(({ details }) => details).flatMap((each) => each.commands ?? []);
  return { exitCode: plan.exitCode, lines, commands: commands.filter((line) => !line.startsWith('#')) };
}
