/** Finds the units of both versions. */
import type { RepositoryVersion } from './groups';
import type { Versions } from './versions';
import { chosenAt } from '../chosen-at';
import { type Fetch, guardFetcher, NO_FETCH } from '../fetch';
import { allowanceOf } from '../fetch/allowed';
import { namedSources } from '../gitops/named-sources';
import { type Means, surroundingsOf } from '../repository';
import type { Chosen } from '../units/chosen';
import { isBelow } from '../units/paths';
import { newParser } from '../units/reader';
import { repositoryUnits } from '../units/repository-units';

export interface SideOptions extends Means {
  /** The values of `--unit`. */
  readonly unit: readonly string[];
  /** The addresses that the settings of the old version allow. */
  readonly fetchFrom: readonly string[];
}

type VersionName = 'before' | 'after';

export function sidesOf(
  versions: Versions,
  { unit, fetchFrom, render, fetch }: SideOptions,
): readonly [before: RepositoryVersion, after: RepositoryVersion] {
  const parser = newParser();
  const choices = choicesIn(versions, unit);
  const open = (name: VersionName, fetcher: Fetch): RepositoryVersion => {
    const { path, files, disk, isOnDisk } = versions[name];
    const access = { ...surroundingsOf([path], disk, choices[name]), isOnDisk, render, fetch: fetcher, parser };
    return { ...versions[name], units: repositoryUnits(files, access, choices[name]) };
  };
  // The new version may fetch only from the addresses that the old one names or allows.
  const allowance = allowanceOf(() => namedSources(before.units.layout, before.units.reader), fetchFrom);
  const fetchers = fetch === NO_FETCH ? { before: fetch, after: fetch } : guardFetcher(fetch, allowance);
  const before = open('before', fetchers.before);
  return [before, open('after', fetchers.after)];
}

/** A folder of `--unit` counts in each version that has it, and is refused if neither has. */
function choicesIn(versions: Versions, unit: readonly string[]): Record<VersionName, Chosen[]> {
  const choices: Record<VersionName, Chosen[]> = { before: [], after: [] };
  const paths = [...new Set([versions.before.path, versions.after.path])];
  for (const each of unit) {
    const errors = (['after', 'before'] as const).flatMap((name) => {
      const { path, disk } = versions[name];
      try {
        const chosen = chosenAt(each, paths, disk);
        if (chosen.folder === path || isBelow(path, chosen.folder)) choices[name].push(chosen);
        return [];
      } catch (error) {
        return [error];
      }
    });
    if (errors.length === 2) throw errors[0];
  }
  return choices;
}
