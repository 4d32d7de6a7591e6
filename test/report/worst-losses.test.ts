import { Size, Testing } from 'cdk8s';
import { DatabaseEngine, Engine, StatefulDatabase } from '../../src';
import { losses } from '../../src/jest';
import { worstLosses } from '../../src/report/prove/losses';

test.each<[DatabaseEngine, string]>([
  [Engine.rabbitmq({ version: '4.1' }), 'for a zone, spread over zones with topologySpreadConstraints'],
  [Engine.postgresql({ version: '17' }), 'add backups to a bucket'],
])('advice that helps against only some losses names them: %#', (engine, advice) => {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', { engine, replicas: 3, storage: Size.gibibytes(1) });
  expect(worstLosses(losses(chart))).toEqual([`Losing a zone or the cluster can cost all data: ${advice}.`]);
});
