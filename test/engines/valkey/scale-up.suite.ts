import { VALKEY } from './target';
import { followPlan } from '../../edits/steps';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { endedAfter } from '../shared/drill';

test('with the steps of `plan`, one server becomes three without their old PVCs', () =>
  endedAfter(new Fixture(VALKEY), async (database) => {
    const claims = () =>
      database.cluster.kubectl(['get', 'pvc', '--output=jsonpath={.items[*].metadata.uid}']).split(' ');
    await database.start();
    const old = claims();
    await database.deploy({ props: { replicas: 1 } });
    await survives(database, 'one server becomes three', () => followPlan(database, database.synthesize()));
    expect(claims().map((uid) => old.includes(uid))).toEqual([true, false, false]);
  }));
