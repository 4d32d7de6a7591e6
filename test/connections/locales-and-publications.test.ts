/** The checks of synthesis and `plan`. test/applications has both options on real servers. */
import { Chart } from 'cdk8s';
import { orders, warningsOf } from './clients';
import { planned } from './planned';
import { DatabaseEngine, Engine, LogicalDatabaseOptions } from '../../src';

const LOGICAL = Engine.postgresql({ version: '17', parameters: { wal_level: 'logical' } });
const MYSQL = Engine.mysql({ version: '8.4' });
const publications = ['changes'];

function program(chart: Chart, options: LogicalDatabaseOptions | undefined, engine = LOGICAL): void {
  const servers = orders(chart, { engine, replicas: 1 });
  servers.addDatabase('blog');
  if (options) servers.addDatabase('shop', options);
}

test.each<[LogicalDatabaseOptions, DatabaseEngine, string]>([
  [{ locale: 'C' }, MYSQL, 'Leave locale out'],
  [{ publications }, MYSQL, 'Leave publications out'],
  [{ locale: '' }, LOGICAL, "Write 'C'"],
  [{ locale: "C'; --" }, LOGICAL, "Write 'C'"],
  [{ publications: ['a\tb'] }, LOGICAL, 'publication'],
])('refuses %j', (options, engine, message) => {
  expect(() => warningsOf((chart) => program(chart, options, engine))).toThrow(message);
});

test.each<[LogicalDatabaseOptions, DatabaseEngine, RegExp]>([
  [{ locale: 'de_DE.UTF-8' }, LOGICAL, /official image lacks.*'de-DE'/],
  [{ locale: 'de-DE', publications }, LOGICAL, /^$/],
  [{ locale: 'en_US.utf8' }, LOGICAL, /^$/],
  [{ publications }, Engine.postgresql({ version: '17' }), /has a publication, and wal_level is not logical/],
])('the warnings for %j', (options, engine, expected) => {
  expect(warningsOf((chart) => program(chart, options, engine))).toMatch(expected);
});

test.each<[LogicalDatabaseOptions | undefined, LogicalDatabaseOptions, RegExp]>([
  [{}, { locale: 'C' }, /BREAKS.*cannot change to C.*leave locale out.*Exit 1/],
  [{ locale: 'C' }, { locale: 'de-DE' }, /BREAKS.*keep locale: 'C'.*Exit 1/],
  [{ locale: 'C' }, {}, /BREAKS.*keep locale: 'C'.*Exit 1/],
  [{ locale: 'C.utf8' }, { locale: 'C.UTF-8' }, /Exit 0/],
  [undefined, { locale: 'C', publications }, /^(?!.*WARNING).*Exit 0/],
  [{}, { publications }, /WARNING.*without a primary key.*Exit 0/],
])('plan from %j to %j', (before, after, expected) => expect(planned(program, before, after)).toMatch(expected));
