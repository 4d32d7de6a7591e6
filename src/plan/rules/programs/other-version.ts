/** Old data meet another program, a new major version, or an older version. A patch or a new digest gets no warning. */
import { isPlaceholder } from '../../../admission/placeholder';
import { type Engine, engineOf } from '../../../images';
import { holds } from '../../../images/fact';
import { lastPartOf, tagOf, versionOf } from '../../../images/reference';
import { compared, valueSince } from '../../../images/versions';
import { unique } from '../../../manifest/grouped';
import { imageFromTo } from '../../changes/difference-words';
import { type Writer, writersOf } from '../../changes/writers';
import type { Consequence } from '../../report';
import { detail, warning } from '../details';
import type { Change } from '../rule';

export function otherVersion(change: Change, others: readonly Consequence[]): Consequence[] {
  if (others.some(({ rule, fails }) => rule === 'engine-version' || (rule === 'new-volume' && fails))) return [];
  const causes = writersOf(change).flatMap((writer) => {
    const step = describeStep(writer.before.image ?? '', writer.after.image ?? '');
    return step === undefined
      ? []
      : `${step} gets the data in ${writer.mounts[0].path}: it may refuse them, or convert them for good`;
  });
  const mixed = writersOf(change).map(mixedSeries).find(Boolean);
  if (causes.length === 0 && mixed === undefined) return [];
  const first = ['read its notes on upgrades, and take a backup', ...(mixed ? [mixed.first] : [])];
  return [
    warning('engine-version', [
      ...unique(causes).map((cause) => detail('data', cause)),
      ...(mixed ? [detail('members', mixed.why)] : []),
      detail('first', first.join('; ')),
    ]),
  ];
}

/** During the rollout, members of two release series run together. */
function mixedSeries({ before, after, pods, settingsAfter }: Writer): Engine['mixedSeries'] {
  const fact = engineOf(after)?.mixedSeries;
  const [from, to] = [before, after].map(({ image = '' }) => versionOf(image)?.slice(0, 2));
  if (fact === undefined || !from || !to || pods.before.replicas < 2 || compared(from, to) === 0) return undefined;
  return holds(fact, settingsAfter().everything) ? fact : undefined;
}

/** From this number on, the first part of a version is a year or counts builds. */
const NO_MAJOR = 1000;

/** A commit such as `3fa9c01` begins with digits too. */
const VERSION_TAG = /^v?\d{1,4}(?:$|[._-])|(?:^|-)pg\d/;

function describeStep(before: string, after: string): string | undefined {
  if (before === after || isPlaceholder(before) || isPlaceholder(after)) return undefined;
  const images = imageFromTo({ path: [], before, after });
  if (!isSameProgram(before, after)) return `another program (${images})`;
  const from = versionOf(before);
  const to = versionOf(after);
  if (!from || !to || ![before, after].every((image) => VERSION_TAG.test(tagOf(image)))) return undefined;
  // The rule for a known server has judged downgrades, and says how many numbers name its data format.
  const rule = engineOf({ name: '', image: after })?.upgrades;
  if (compared(to.slice(0, 2), from.slice(0, 2)) < 0) return rule ? undefined : `an older version (${images})`;
  if (from[0] !== to[0]) return from[0] < NO_MAJOR ? `a new major version (${images})` : undefined;
  const hasMinorFormats = rule !== undefined && valueSince(rule.formatParts, to) === 2;
  return hasMinorFormats && compared(to.slice(0, 2), from) > 0 ? `a new release series (${images})` : undefined;
}

/** Another registry or maker, or a variant such as `grafana-oss`, has the same program. */
function isSameProgram(before: string, after: string): boolean {
  const oldEngine = engineOf({ name: '', image: before });
  const newEngine = engineOf({ name: '', image: after });
  if (oldEngine !== undefined && newEngine !== undefined) return oldEngine === newEngine;
  return lastPartOf(before).includes(lastPartOf(after)) || lastPartOf(after).includes(lastPartOf(before));
}
