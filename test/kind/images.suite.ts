/** Goal: each engine works with the images that it names. The servers' own probes tell whether they have joined. */
import { bash, newNamespace, useKind } from './cluster';
import { differences } from './differences';
import { objectsOf } from './objects';
import { ENGINES } from '../engines';
import { imageRecord, RECORDED_IMAGES } from '../engines/shared/official-images';
import { Cluster } from '../nodes/cluster';

const PODS = ['db-0', 'db-1', 'db-2'];

test.each(RECORDED_IMAGES)('%s has the programs and settings of its record', (name) => {
  const wasPresent = bash(`docker image ls --quiet ${name}`) !== '';
  // The container never starts, so the image needs no shell.
  const container = bash(`docker create --pull=always ${name} none`);
  try {
    const [{ Config }] = JSON.parse(bash(`docker image inspect ${name}`));
    const files = bash(`docker export ${container} | tar -tf -`).split('\n');
    expect(differences(imageRecord(name), Config, files)).toEqual([]);
  } finally {
    bash(`docker rm --volumes ${container}`);
    if (!wasPresent) bash(`docker image rm ${name}`);
  }
});

describe('on kind', () => {
  useKind();
  let cluster: Cluster;
  beforeEach(() => void (cluster = newNamespace()));
  afterEach(() => cluster.end());

  test.each(ENGINES)(
    '$title: three servers start, roll, and come back on their claims after all were deleted',
    async (descriptor) => {
      const claims = (): string[] =>
        cluster.kubectl(['get', 'pvc', '--output=jsonpath={.items[*].metadata.uid}']).split(' ');
      const uids = (): string[] => PODS.map((pod) => cluster.pod(pod).metadata.uid);
      cluster.apply(objectsOf(descriptor, cluster.namespace));
      await cluster.settled('db');
      const first = claims();
      expect(first.length).toBeGreaterThanOrEqual(3);
      for (const command of ['rollout restart statefulset/db', `delete pod ${PODS.join(' ')}`]) {
        const old = uids();
        await cluster.type(`kubectl ${command}`);
        await cluster.settled('db');
        expect(uids().filter((uid) => old.includes(uid))).toEqual([]);
      }
      expect(claims()).toEqual(first);
    },
  );
});
