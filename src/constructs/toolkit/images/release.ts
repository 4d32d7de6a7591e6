import { fillPlaceholders, hasPlaceholder } from '../../validation/placeholders';
import { refuse, warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** The version that the user chose, and the versions that the engine supports. */
interface Release {
  /** The name of the engine, as people write it. */
  readonly engine: string;
  readonly version: string;
  /** The oldest supported release: major and minor version. */
  readonly since: readonly [number, number];
  /** The least numbers that a tag needs: with 3, `4.0.1` is valid and `4.0` is not. Default: 1. */
  readonly parts?: number;
  /** Why a tag has to name its release, or why older releases are not supported. */
  readonly why: string;
  readonly example: string;
}

/** A tag, with an optional digest. `+` is in versions that go with an image of the user. */
const TAG = /^[\w.+-]+(@\w+:\w+)?$/;

const numbersOf = (tag: string): number[] => /^\d+(?:\.\d+)*/.exec(tag)?.[0].split('.').map(Number) ?? [];

/** Whether a tag begins with this release or a later one. Missing numbers count as 0. */
export function isAtLeast(tag: string, release: readonly number[]): boolean {
  const numbers = numbersOf(tag);
  const differences = release.map((number, index) => (numbers[index] ?? 0) - number);
  return (differences.find((difference) => difference !== 0) ?? 0) >= 0;
}

/** @throws if the tag does not begin with a supported release */
export function requireRelease(workload: StatefulWorkload, release: Release): void {
  const { engine, version, since, parts = 1, why, example } = release;
  const { length } = numbersOf(version);
  // A placeholder may stand for all numbers but the first.
  const isSupported = hasPlaceholder(version)
    ? length > 0 && isAtLeast(version, since.slice(0, length))
    : length >= parts && isAtLeast(version, since);
  if (isSupported) return checkTag(workload, engine, version, example);
  if (length > 0 && !isAtLeast(version, since.slice(0, length))) {
    refuse(
      workload,
      `the ${engine} version is '${version}'`,
      `the oldest supported release is ${since.join('.')}`,
      `Write a later version, such as '${example}'. Upgrade existing data to it before this construct takes them`,
    );
  }
  refuse(
    workload,
    `the ${engine} version is '${version}'`,
    why,
    `Write a version that begins with its release, such as '${example}'`,
  );
}

/** Warns if the version cannot be the tag of an image. */
export function checkTag(workload: StatefulWorkload, engine: string, version: string, example: string): void {
  if (TAG.test(fillPlaceholders(version))) return;
  warn(
    workload,
    `the ${engine} version is '${version}'`,
    'no image has such a tag, so no server starts unless the image is replaced',
    `Write the tag alone, such as '${example}'`,
  );
}
