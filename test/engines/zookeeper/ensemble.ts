import { Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase, StatefulDatabaseProps, ZookeeperOptions } from '../../../src';

export function ensemble(options: ZookeeperOptions = {}, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'zk', {
    engine: Engine.zookeeper(options),
    replicas: 3,
    storage: Size.gibibytes(10),
    ...props,
  });
  return Testing.synth(chart);
}
