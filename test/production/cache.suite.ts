/** Goal: a full cache is not killed when its values grow, although some old keys stay in use and keep their pages. */
import { Size } from 'cdk8s';
import { withoutRestarts } from '../disasters/limits';
import { endedAfter } from '../engines/shared/drill';
import { VALKEY } from '../engines/valkey/target';
import { Fixture } from '../fixture/fixture';

const CLIENT = 'valkey-cli --no-auth-warning -h "$REDIS_HOST" --user "$REDIS_USERNAME" -a "$REDIS_PASSWORD"';

/** Writes 75 MB of each size, and keeps reading each twentieth key of the sizes before. */
const COMMANDS = `BEGIN {
  count = split("200 500 1000 3000 10000", sizes)
  for (s = 1; s <= count; s++) {
    while (length(value) < sizes[s]) value = value "x"
    keys[s] = int(75e6 / sizes[s])
    for (key = 0; key < keys[s]; key++) {
      print "set " s ":" key " " value
      if (key % int(keys[s] / 20)) continue
      for (old = 1; old < s; old++) for (hot = 0; hot < keys[old]; hot += 20) print "touch " old ":" hot
      system("sleep 0.3")
    }
  }
}`;

test('it evicts more while its memory is fragmented, and then takes its maxmemory back', () => {
  const cache = { options: { cacheMemory: Size.mebibytes(128) }, props: { replicas: 1, resources: undefined } };
  return endedAfter(new Fixture(VALKEY, cache), async (database) => {
    await database.start();
    await withoutRestarts(database, async () => {
      const { stdout } = await database.asApplication(`awk '${COMMANDS}' | ${CLIENT} --pipe`, 400);
      expect(stdout).toContain('errors: 0,');
    });
    await database.asApplication(`${CLIENT} flushall`);
    const isBack = `${CLIENT} info memory | grep maxmemory_human:51.00M`;
    await database.cluster.untilSucceeds('maxmemory is back', () => database.asApplication(isBack));
  });
});
