/** Goal: `plan` passes the edits that the defaults make easy, and warns of what they close. */
import { Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { planned, program, type Props } from './database-program';
import { reports } from '../prove/rules/database';

test.each([
  [1, 3],
  [3, 1],
])('from %i to %i servers is one merge that restarts none', (from, to) => {
  const { exitCode, lines } = planned(program({ replicas: from }), program({ replicas: to }));
  expect(exitCode).toBe(to < from ? 1 : 0);
  expect(lines.filter((line) => /^(rollout|failover|rejected) /.test(line))).toEqual([]);
});

test('a new database beside one of the same name has its namespace', () => {
  const production = program({}, { isConnected: false });
  const staging = production.replaceAll('"namespace":"shop"', '"namespace":"staging"');
  expect(planned(production, production + staging).lines).toContain('created namespace: staging');
  expect(planned(reports('other'), reports('other') + staging).lines).not.toContain('created namespace: staging');
});

test('the loss of all readers of the metrics is a warning, which the advised line ends', () => {
  const metricsClients = [kplus.Namespaces.select(Testing.chart(), 'prometheus', { names: ['monitoring'] })];
  const everybody = [kplus.Namespaces.all(Testing.chart(), 'all')];
  const linesOf = (props: Props) =>
    planned(program({ metrics: true, metricsClients: everybody }), program({ metrics: true, ...props })).lines.join(
      '\n',
    );
  expect(linesOf({})).toContain('metrics shuts out: every reader of the metrics of db');
  expect(linesOf({ metricsClients })).not.toContain('metrics shuts out');
});
