/** Goal: subclasses, copies and proxies of a StatefulDatabase work as they did in releases 1.3.0 and 1.4.0. */
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase, StatefulWorkload, Backups } from '../../src';
import { backupClaim } from '../engines/shared/synthesized';

const PROPS = {
  engine: Engine.postgresql({ version: '17' }),
  replicas: 1,
  storage: Size.gibibytes(1),
};
const create = <T>(Type: new (chart: Chart, id: string, props: typeof PROPS) => T): T =>
  new Type(Testing.chart(), 'db', PROPS);

function synthesize(database: StatefulDatabase): object[] {
  database.addCertificate();
  database.addDatabase('shop');
  return Testing.synth(Chart.of(database));
}

test('a subclass can have members with common names', () => {
  class Ours extends StatefulDatabase {
    public parts = [];
    public state = 'new';
    public defaultName = 'other';
    public isInUse = true;
    public isClosedByDefault = false;
    public use() {
      return this.addDatabase('other');
    }
    public createParts() {
      return this.use();
    }
    public turnOn() {
      return this.use();
    }
  }
  expect(synthesize(create(Ours))).toEqual(synthesize(create(StatefulDatabase)));
});

test('a proxy is the same database', () =>
  expect(synthesize(new Proxy(create(StatefulDatabase), {}))).toEqual(synthesize(create(StatefulDatabase))));

test('a copy has the workload, which can then no longer be replaced', () => {
  const database = create(StatefulDatabase);
  const copy = Object.assign({}, database);
  expect(() => database.addCertificate()).toThrow('after another use');
  expect(copy.workload).toBe(database.workload);
});

test('a subclass can override the getter workload, or assign to it', () => {
  const read = jest.fn();
  class Ours extends StatefulDatabase {
    public get workload(): StatefulWorkload {
      read();
      return super.workload;
    }
  }
  const { workload } = create(Ours);
  expect(read).toHaveBeenCalledTimes(1);
  expect(Object.assign(create(StatefulDatabase), { workload }).workload).toBe(workload);
});

test('properties may be getters of a class', () => {
  const chart = Testing.chart();
  class Backup {
    public get schedule(): Cron {
      return Cron.hourly();
    }
  }
  class Properties {
    public readonly engine = Engine.postgresql({ version: '17' });
    public readonly storage = Size.gibibytes(1);
    public readonly backups = Backups.toClaim(backupClaim(), new Backup());
    public get replicas(): number {
      return 2;
    }
  }
  new StatefulDatabase(chart, 'db', new Properties());
  const specOf = (wanted: string) => Testing.synth(chart).find(({ kind }) => kind === wanted).spec;
  expect([specOf('StatefulSet').replicas, specOf('CronJob').schedule]).toEqual([2, '0 * * * *']);
});
