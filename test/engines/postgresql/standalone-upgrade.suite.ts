/** Goal: the steps of the manual take a `standalone` server to the next major version, with its rows. */
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { ONE_SERVER, STANDALONE, UPGRADABLE, UPGRADE, UPGRADED } from './variants';
import { untilAnswer, untilRelease } from './waits';
import { followPlan } from '../../edits/steps';
import { combine, Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { endedAfter } from '../shared/drill';

test('a standalone server gets failover, upgrades, and is standalone again', () =>
  endedAfter(new Fixture(POSTGRESQL, combine(UPGRADABLE, ONE_SERVER)), async (database) => {
    const insert = (id: number) => ask(database.cluster, database.pods[0], `INSERT INTO kept VALUES (${id})`, 'shop');
    const merge = async (edit: Edit, major: string) => {
      await followPlan(database, database.synthesize(edit));
      await untilRelease(database, major);
    };
    await database.start(STANDALONE);
    await untilAnswer(database, database.pods, 'CREATE TABLE kept AS SELECT 1 AS id; TABLE kept', '1');
    await merge({}, '17');
    await insert(2);
    await merge(UPGRADE, '18');
    await insert(3);
    await merge(combine(UPGRADED, STANDALONE), '18');
    await insert(4);
    await untilAnswer(database, database.pods, 'SELECT array_agg(id ORDER BY id) FROM kept', '{1,2,3,4}');
  }));
