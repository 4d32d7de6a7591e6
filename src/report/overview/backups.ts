/** Where the backups of a database go, and how long they stay. */
import type { Fact } from './workloads';
import type { Manifests } from '../../manifest/objects';
import { allContainers } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { claimOfDumps, readBucketDumps, readInitialSource, STORE_PREFIX, valueOf } from '../../subject/dumps';
import { helperPods } from '../../subject/pod-groups';
import { type ContinuousBackups, databaseOf, hasEarlierDefaults } from '../../subject/database';

export function factsOfBackups(set: Subject, manifests: Manifests): Fact[] {
  const continuous = databaseOf(set)?.continuousBackups;
  if (continuous !== undefined) return [['backups', `continuous to ${describeBucket(continuous)}`]];
  const dumps = readBucketDumps(helperPods(set, manifests));
  if (dumps !== undefined) return [['backups', `dumps to ${describeBucket(dumps)}`]];
  // Users have stored the overviews of such databases without these facts.
  if (hasEarlierDefaults(set)) return [];
  const pod = helperPods(set, manifests).find(({ role }) => role === 'backup')?.spec;
  if (pod === undefined) return [];
  const containers = allContainers(pod);
  const keep = containers.map((container) => valueOf(container, 'KEEP')).find(Boolean);
  const claim = claimOfDumps(pod);
  const facts: Fact[] = [['backups', `the newest ${keep} in the claim ${claim}`]];
  const upload = containers.find(({ name }) => name === 'upload');
  if (upload === undefined) return facts;
  const secret = upload.envFrom?.find(({ prefix }) => prefix === STORE_PREFIX)?.secretRef?.name;
  const place = `${valueOf(upload, 'STORE')} of the store in the Secret ${secret}`;
  return [...facts, ['backups', `all in ${place}, until a rule of the bucket deletes them`]];
}

function describeBucket({ place, retention, encryption }: ContinuousBackups): string {
  const duration = retention === undefined ? 'without expiry' : `for ${retention} days`;
  return `${place}, ${duration}${encryption === undefined ? '' : `, encrypted by the Secret ${encryption}`}`;
}

export function factsOfSource(set: Subject, manifests: Manifests): Fact[] {
  const loaded = readInitialSource(helperPods(set, manifests));
  if (loaded !== undefined) {
    return [
      ['starts', `from ${loaded.description}`],
      ['imports', loaded.databases.join(', ')],
    ];
  }
  const source = databaseOf(set)?.continuousSource;
  if (source === undefined) return [];
  const { place, history, time = 'the latest write' } = source;
  return [['starts', `from ${[place, history].filter(Boolean).join(' ')}, up to ${time}`]];
}
