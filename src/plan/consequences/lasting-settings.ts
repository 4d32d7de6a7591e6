/** Settings that the server ignores or refuses once it has data, and those that all members must share. */
import { keepsData } from './engine-upgrade';
import { detail, listed, ruleFor } from './rule';
import { engineOf } from '../../images';
import type { LastingSetting } from '../../images/engine';
import type { Settings } from '../../images/settings';
import type { JsonObject } from '../../manifest/objects';
import { asJson } from '../../manifest/objects';
import { isRandomValue } from '../../manifest/random-value';
import { podOf } from '../../manifest/values';
import type { Subject } from '../../subject';
import { pairedContainers } from '../containers';
import { switchesCertificates } from '../own-database';
import type { Detail } from '../report';

/** The set without the variables that its servers read for an empty volume only. */
export function withoutIgnored(set: Subject): JsonObject {
  const {
    raw,
    object: { spec },
  } = set.manifest;
  const containers = spec.template.spec.containers.map((container) => {
    const ignored = keepsData(set, container) ? (engineOf(container)?.lastingSettings ?? []) : [];
    const isIgnored = (variable: string): boolean =>
      ignored.some(({ ifChanged, name }) => ifChanged === 'ignored' && name.test(variable));
    return { ...container, env: (container.env ?? []).filter(({ name }) => !isIgnored(name)) };
  });
  const pod = { ...podOf(raw), containers: asJson(containers) };
  return { spec: { template: { spec: pod } } };
}

interface Changed {
  /** As the manifest writes it. */
  readonly name: string;
  readonly setting: LastingSetting;
  /** Nobody can give the server a random value before its clients get it. */
  readonly isRandom: boolean;
}

/** The names of a setting whose values differ. */
function changedNames(setting: LastingSetting, from: Settings, to: Settings): string[] {
  const { name, unset, compares, steps = [], unless, onlyTo } = setting;
  if (unless !== undefined && [from, to].some(({ everything }) => unless.test(everything))) return [];
  const names = [...new Set([from, to].flatMap(({ values }) => [...values.keys()]))].filter((each) => name.test(each));
  return names.filter((each) => {
    const [before, after] = [from, to].map(({ values, isWhole }) => {
      const value = values.has(each) ? values.get(each) : isWhole ? unset : undefined;
      return compares === undefined || value === undefined ? value : compares.exec(value)?.[0];
    });
    const isNext = steps.includes(before ?? '') && Math.abs(steps.indexOf(before!) - steps.indexOf(after ?? '')) === 1;
    return before !== undefined && after !== undefined && before !== after && !isNext && (onlyTo ?? after) === after;
  });
}

export const lastingSettings = ruleFor(['updated', 'unchanged'], (change) => {
  const { old, new: wanted } = change;
  const changed = pairedContainers(change).flatMap(({ before, after, from, to }): Changed[] => {
    // The scripts of a StatefulDatabase know no steps between plain and encrypted: see certificates.ts.
    const known = (engineOf(after)?.lastingSettings ?? []).filter(
      ({ switchesEncryption }) => !switchesEncryption || !switchesCertificates(change),
    );
    if (known.length === 0 || engineOf(before) !== engineOf(after) || !keepsData(old, before)) return [];
    const [old_, new_] = [from(), to()];
    return known.flatMap((setting) =>
      changedNames(setting, old_, new_).map((name) => ({
        name,
        setting,
        isRandom: isRandomValue(new_.values.get(name)),
      })),
    );
  });
  const isAlone = Math.min(old.replicas, wanted.replicas) < 2;
  const found = changed.filter(({ setting: { ifChanged } }) => ifChanged !== 'splits' || !isAlone);
  if (found.length === 0) return undefined;
  const fails = found.some(({ setting: { ifChanged }, isRandom }) => ifChanged !== 'ignored' || isRandom);
  return {
    rule: 'engine-setting',
    headline: fails ? 'BREAKS' : 'CHANGES',
    fails,
    details: [...new Set(found.map(({ setting }) => setting))].flatMap((setting) => {
      const own = found.filter((each) => each.setting === setting);
      const names = listed(own.map(({ name }) => name));
      return setting.ifChanged === 'ignored' && own.some(({ isRandom }) => isRandom)
        ? randomDetails(names)
        : detailsOf(setting, names);
    }),
  };
});

const randomDetails = (names: string): Detail[] => [
  detail(
    'login',
    `${names} gets a new random value, and the server keeps the old one:` + ' clients that restart cannot log in',
  ),
  detail('instead', 'give the chart the value that the cluster has now, best from a Secret of your own'),
];

function detailsOf({ ifChanged, why, instead }: LastingSetting, names: string): Detail[] {
  switch (ifChanged) {
    case 'ignored':
      return [
        detail('ignored', `${names}: read for an empty volume only, so the server keeps the old value`),
        detail('first', instead),
      ];
    case 'refused':
      return [detail('data', `${names}: ${why!}`), detail('instead', instead)];
    case 'splits':
      return [
        detail(
          'members',
          `${names}: members with the old value and with the new one refuse each other during the rollout`,
        ),
        detail('instead', instead),
      ];
  }
}
