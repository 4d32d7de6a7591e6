import { admittedBy } from './manifests';
import { kubernetesOf } from '../../src/environment/kubernetes';
import type { Manifests, WrittenObject } from '../../src/manifest/objects';
import { STATIC_RULES } from '../../src/prove/rules';
import { subjectOf } from '../../src/subject';
import { manyManifests } from '../cli/sets';

/** Goal: the static rules for one set take the same time, however many other sets there are. */
const KUBERNETES = kubernetesOf({});

/** The same objects with a callback for each read of their manifests. */
function watched(manifests: Manifests, look: () => void): Manifests {
  const watch = <T extends WrittenObject>(each: T): T =>
    new Proxy(each, {
      get(object, name) {
        if (name === 'object' || name === 'raw') look();
        return Reflect.get(object, name) as unknown;
      },
    });
  const { statefulSets, services, disruptionBudgets } = manifests;
  return {
    ...manifests,
    statefulSets: statefulSets.map(watch),
    services: services.map(watch),
    disruptionBudgets: disruptionBudgets.map(watch),
  };
}

/** The number of reads per set while all rules check `count` sets. */
function looksAt(count: number): number {
  let looks = 0;
  const manifests = watched(admittedBy(manyManifests(count).join('---\n')), () => {
    looks++;
  });
  for (const set of manifests.statefulSets) {
    const subject = subjectOf(set, KUBERNETES, manifests);
    for (const { check } of STATIC_RULES) check(subject, manifests);
  }
  return looks;
}

test('the static rules read as many objects per added set with 90 sets as with 60', () => {
  const [one, two, three] = [30, 60, 90].map(looksAt);
  expect(three - two).toBe(two - one);
});
