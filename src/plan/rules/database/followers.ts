/** A PostgreSQL begins to follow another, or takes over from it. */
import { isFollower, readFollows } from '../../../manifest/follows';
import type { WrittenObject } from '../../../manifest/objects';
import { declaredReplicas } from '../../../manifest/workloads';
import { readDatabase } from '../../../subject/database';
import type { Surroundings } from '../../changes/surroundings';
import { findSource, namesSource, takesNoWrites } from '../../references/sources';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, warning } from '../details';
import { ruleFor } from '../rule';

const changes = (...details: Detail[]): Consequence => ({
  rule: 'follows',
  headline: 'CHANGES',
  fails: false,
  details,
});
const failing = (summary: string, ...details: Detail[]): Consequence => ({
  ...breaks('follows', details),
  internal: { summary },
});

function sourceName({ raw }: WrittenObject): string {
  const { database, namespace, place } = readFollows(raw);
  return place ?? [namespace, database].filter(Boolean).join('/');
}

const CHECK_LAG = 'run diagnose, and merge when the follower is no more than a few seconds behind';
const PLANNED = 'the source stops its writes, and this database is promoted when it has all of them';

function wayToTakeOver(follower: WrittenObject): Detail {
  const isOfBucket = readFollows(follower.raw).place !== undefined;
  return detail(
    'instead',
    isOfBucket
      ? 'keep follows, and add takeover: Takeover.PLANNED. Let the source follow the backups of this database in the same merge'
      : `move follows to ${sourceName(follower)} in the same merge, so that it follows this database`,
    `if the source is lost, write takeover: Takeover.AFTER_LOSS${isOfBucket ? '' : ' in place of follows'}, and remove the source or let it follow`,
  );
}

function promoted(before: WrittenObject, after: WrittenObject, surroundings: Surroundings): Consequence {
  const { place, takeover } = readFollows(after.raw);
  const [name, source] = [sourceName(before), findSource(before, 'after', surroundings)];
  if (source !== undefined && !takesNoWrites(source) && declaredReplicas(source.raw) !== 0) {
    const why = `${name} can still take writes, so there would be two primaries. The servers refuse while they know that`;
    return failing('is promoted beside its source', detail('takeover', why), wayToTakeOver(before));
  }
  if (takeover === 'after-loss') {
    const lost =
      place === undefined
        ? 'the writes that it has not received'
        : 'the writes that are not in the bucket, usually those of the last minute,';
    return warning('follows', [
      detail('takeover', `it is promoted with what it has, once ${name} is silent: ${lost} are lost`),
      detail(
        'first',
        'make sure that the source cannot start again with its old manifests, or there are two primaries',
      ),
    ]);
  }
  const isAnswered =
    source === undefined ? takeover === 'planned' : takesNoWrites(source) && namesSource(source, after);
  // The bucket of the source has no word of the takeover, unless this database goes on reading it.
  if (!isAnswered || (readFollows(before.raw).place !== undefined && place === undefined)) {
    const why = `nothing shows that ${name} hands over, so this database goes on taking no writes`;
    return failing('is not promoted', detail('takeover', why), wayToTakeOver(before));
  }
  return changes(
    detail('takeover', PLANNED),
    detail('first', CHECK_LAG),
    ...(source === undefined
      ? [detail('then', 'in the program of the source, write follows: Source.backups with the bucket of this database')]
      : []),
  );
}

function demoted(before: WrittenObject, after: WrittenObject, surroundings: Surroundings): Consequence {
  const name = sourceName(after);
  const [earlier, successor] = (['before', 'after'] as const).map((version) =>
    findSource(after, version, surroundings),
  );
  const isOfBucket = readFollows(after.raw).place !== undefined;
  if (isOfBucket && readDatabase(after.raw)?.continuousBackups === undefined)
    return failing(
      'cannot hand over',
      detail('takeover', 'it hands its last writes over through its own backups, and has none'),
      detail('instead', 'keep its backups'),
    );
  const wasFollowed = earlier !== undefined && namesSource(earlier, before);
  const isAfterLoss = [earlier, successor].some((each) => each && readFollows(each.raw).takeover === 'after-loss');
  if (successor !== undefined && !takesNoWrites(successor)) {
    if (isAfterLoss)
      return warning('follows', [detail('follows', `${name}: it discards its own writes that this database lacks`)]);
    if (wasFollowed) return changes(detail('follows', `${name}, which takes over: this database takes no more writes`));
  }
  if (isOfBucket)
    return failing(
      'stops taking writes',
      detail('follows', `${name}: it stops taking writes at once, and these files show no follower that takes over`),
      detail('first', 'give its follower takeover: Takeover.PLANNED. Then accept this change'),
    );
  return failing(
    'cannot follow',
    detail('follows', `${name}, which does not take over from it: its servers refuse that, and keep their own data`),
    detail('instead', 'add the follower as a new database, and swap the two in a later merge'),
  );
}

export const newFollower = ruleFor(['created'], ({ after: { manifest } }) => {
  if (readFollows(manifest.raw).takeover !== undefined)
    return failing(
      'cannot start',
      detail('takeover', 'a new database has nothing to take over with'),
      detail('instead', 'add it with follows alone, and take over in a later merge'),
    );
  return takesNoWrites(manifest)
    ? changes(detail('follows', `${sourceName(manifest)}: it is a read-only copy, and never promoted by itself`))
    : undefined;
});

export const changedFollower = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const [before, after] = [change.before.manifest, change.after.manifest];
  const [old, next] = [before, after].map(({ raw }) => readFollows(raw));
  const { surroundings } = change;
  if (!isFollower(next)) {
    const isForced = old.takeover === 'planned' && next.takeover === 'after-loss';
    return isFollower(old) || isForced ? promoted(before, after, surroundings) : undefined;
  }
  if (!isFollower(old)) return demoted(before, after, surroundings);
  if (sourceName(before) !== sourceName(after) || old.history !== next.history)
    return warning('follows', [
      detail('follows', `${sourceName(after)}: that works only if it continues the data of ${sourceName(before)}`),
    ]);
  const [was, is] = (['before', 'after'] as const).map((version) => findSource(after, version, surroundings));
  return was !== undefined && is === undefined
    ? warning('follows', [
        detail('follows', `${sourceName(after)}, which goes away: this copy stays read-only, and gets no more writes`),
      ])
    : undefined;
});
