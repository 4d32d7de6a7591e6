/** A PostgreSQL begins to follow another, or takes over from it. */
import { applicationsOf } from './other-database';
import { readFollows, takesNoWrites } from '../../../manifest/follows';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { declaredReplicas } from '../../../manifest/workloads';
import { readDatabase } from '../../../subject/database';
import { identityOf } from '../../apply/applied';
import type { Surroundings } from '../../changes/surroundings';
import { findRivals, findSource, namesSource } from '../../references/sources';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, detailIf, listed, warning } from '../details';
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

function wayToTakeOver(before: WrittenObject, after: WrittenObject): Detail {
  const isOfBucket = readFollows(before.raw).place !== undefined;
  const handOver = `let ${sourceName(before)} follow ${isOfBucket ? 'the backups of ' : ''}this database in the same merge`;
  if (readFollows(after.raw).takeover !== undefined)
    return detail('instead', `${handOver}, or remove it if it is lost`);
  return detail(
    'instead',
    isOfBucket ? `keep follows, add takeover: Takeover.PLANNED, and ${handOver}` : handOver,
    `if the source is lost, write takeover: Takeover.AFTER_LOSS${isOfBucket ? '' : ' in place of follows'}, and remove the source`,
  );
}

/** The backups and servers that the former primary has, and the new primary lacks. */
function describeWeaker(former: WrittenObject | undefined, next: WrittenObject): Detail[] {
  if (former === undefined) return [];
  const [had, has] = [former, next].map(({ raw }) => readDatabase(raw)?.continuousBackups);
  const [before, after] = [former, next].map(({ raw }) => declaredReplicas(raw) ?? 1);
  return [
    had && !has && `the backups: only ${former.name} has them, so no later write can be restored`,
    had?.encryption && has && !has.encryption && 'the encryption of the backups',
    after < before && `servers: ${former.name} has ${before}, and this database ${after}`,
  ].flatMap((text) => (text ? detail('loses', text) : []));
}

function promoted(before: WrittenObject, after: WrittenObject, surroundings: Surroundings): Consequence {
  const { place, takeover } = readFollows(after.raw);
  const [name, source] = [sourceName(before), findSource(before, 'after', surroundings)];
  if (source !== undefined && !takesNoWrites(source) && declaredReplicas(source.raw) !== 0) {
    const effect = takeover === 'after-loss' ? 'there can be two primaries' : 'this database is not promoted';
    return failing(
      'takes over from a source that writes',
      detail('takeover', `${name} can still take writes, so ${effect}`),
      wayToTakeOver(before, after),
    );
  }
  const [rival] = findRivals(before, surroundings);
  if (rival !== undefined) {
    const why = `${rival.namespace}/${rival.name} takes over from ${name} too, so there can be two primaries`;
    return failing(
      'takes over beside another follower',
      detail('takeover', why),
      detail('instead', 'let one take over, and the others follow it'),
    );
  }
  const weaker = describeWeaker(findSource(before, 'before', surroundings), after);
  if (takeover === 'after-loss') {
    const lost =
      place === undefined
        ? 'the writes that it has not received'
        : 'the writes that are not in the bucket, usually the writes of the last minute,';
    return warning('follows', [
      detail('takeover', `it is promoted with what it has, once ${name} is silent: ${lost} are lost`),
      ...weaker,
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
    return failing('is not promoted', detail('takeover', why), wayToTakeOver(before, after));
  }
  if (weaker.length > 0)
    return failing('is weaker than its source', ...weaker, detail('instead', 'give it the same in an earlier merge'));
  return changes(
    detail('takeover', PLANNED),
    detail('first', CHECK_LAG),
    ...detailIf(
      source === undefined,
      'then',
      'in the program of the source, write follows: Source.backups with the bucket of this database',
    ),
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
  if (successor !== undefined && !takesNoWrites(successor)) {
    if ([earlier, successor].some((each) => each && readFollows(each.raw).takeover === 'after-loss'))
      return warning('follows', [detail('follows', `${name}: it discards its own writes that this database lacks`)]);
    // A follower of a bucket has to go on reading it.
    const asking = isOfBucket ? successor : earlier;
    if (asking !== undefined && namesSource(asking, before)) {
      const handover = detail('follows', `${name}, which takes over: this database takes no more writes`);
      const staying = applicationsOf(after, 'after', surroundings).map(kindAndName);
      return staying.length === 0
        ? changes(handover)
        : warning('follows', [handover, detail('clients', `${listed(staying)} can only read from then on`)]);
    }
  }
  if (isOfBucket)
    return failing(
      'stops taking writes',
      detail('follows', `${name}: it stops taking writes at once, and these files show no follower that takes over`),
      detail('first', 'give its follower takeover: Takeover.PLANNED beside follows. Then accept this change'),
    );
  return failing(
    'cannot follow',
    detail('follows', `${name}, which does not take over from it: its servers refuse that, and keep their own data`),
    detail('instead', 'add the follower as a new database, and swap the two in a later merge'),
  );
}

/** A database starts again, and another one has taken over after a loss. Only a bucket tells from which source. */
export const returningSource = ruleFor(['created', 'updated'], (change): Consequence | undefined => {
  const { manifest: set, replicas } = change.after;
  const own = readDatabase(set.raw);
  const starts = replicas > 0 && (change.kind === 'created' || change.before.replicas === 0);
  if (!starts || own?.engine !== 'postgresql' || takesNoWrites(set)) return undefined;
  const successor = change.surroundings.live.after.mentioning(['StatefulSet'], undefined, 'follows').find((other) => {
    const { place, takeover } = readFollows(other.raw);
    if (takeover !== 'after-loss' || identityOf(other) === identityOf(set)) return false;
    return place === undefined
      ? own.databases.some((name) => readDatabase(other.raw)?.databases.includes(name))
      : namesSource(other, set);
  });
  if (successor === undefined) return undefined;
  const why = `${successor.namespace}/${successor.name} has taken over after a loss. If that was the loss of this database, there are two primaries`;
  return failing(
    'may be a second primary',
    detail('takeover', why),
    detail('instead', 'let this database follow it. If the two are unrelated, remove that takeover first'),
  );
});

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
  if (!takesNoWrites(after)) {
    const isForced = old.takeover === 'planned' && next.takeover === 'after-loss';
    if (takesNoWrites(before) || isForced) return promoted(before, after, surroundings);
    const isEnded = old.takeover !== undefined && next.takeover === undefined;
    return isEnded
      ? changes(
          detail('first', 'check with diagnose that it takes writes: a takeover that still waits ends with this merge'),
        )
      : undefined;
  }
  if (!takesNoWrites(before)) return demoted(before, after, surroundings);
  if (sourceName(before) !== sourceName(after) || old.history !== next.history)
    return warning('follows', [
      detail('follows', `${sourceName(after)}: that works only if it continues the data of ${sourceName(before)}`),
    ]);
  const [was, is] = (['before', 'after'] as const).map((version) => findSource(after, version, surroundings));
  if (
    is !== undefined &&
    readDatabase(is.raw)?.upgradesFrom !== undefined &&
    was &&
    !readDatabase(was.raw)?.upgradesFrom
  )
    return warning('follows', [
      detail(
        'follows',
        `${sourceName(after)}, which is upgraded: this copy gets no more writes. Replace it afterwards`,
      ),
    ]);
  return was !== undefined && is === undefined
    ? warning('follows', [
        detail('follows', `${sourceName(after)}, which goes away: this copy stays read-only, and gets no more writes`),
      ])
    : undefined;
});
