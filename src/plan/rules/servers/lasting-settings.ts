/** Settings that the server ignores or refuses once it has data, and those that all members must share. */
import { serverRule } from '../rule';
import { engineOf } from '../../../images';
import type { LastingSetting } from '../../../images/engine';
import type { Settings } from '../../../images/settings';
import type { PodSpec } from '../../../manifest/api/types';
import { unique } from '../../../manifest/grouped';
import { isRandomValue } from '../../../manifest/random-value';
import { podOf } from '../../../prove/rules/pods';
import type { Subject } from '../../../subject';
import type { ServerChange } from '../../changes/server-change';
import { keepsData, pairedContainers, settingWithValues } from '../../changes/containers';
import { getsIssuedCertificate, switchesCertificates, switchesIssuer } from '../../changes/own-database';
import { mixesRevisions } from '../../changes/set-change';
import type { Detail } from '../../report';
import { detail, listed } from '../details';
import { isDatabase } from '../../../subject/database';
import { ownOptions } from '../../../subject/database/options';

/** The pod of a set without the variables that its servers read for an empty volume only. */
export function withoutIgnored(set: Subject): PodSpec {
  const pod = podOf(set);
  const containers = pod.containers.map((container) => {
    if (!keepsData(set, container)) return container;
    const ignored = engineOf(container)?.lastingSettings?.filter(({ ifChanged }) => ifChanged === 'ignored') ?? [];
    const env = container.env?.filter((variable) => !ignored.some(({ name }) => name.test(variable.name)));
    return { ...container, env };
  });
  return { ...pod, containers };
}

interface ChangedSetting {
  /** As the manifest writes it, with both values if they are no secrets. */
  readonly name: string;
  readonly setting: LastingSetting;
  /** Nobody can give the server a random value before its clients get it. */
  readonly isRandom: boolean;
}

/** The part of a value that counts. Undefined if the manifests do not show it. */
function comparedValue(
  { unset, compares }: LastingSetting,
  name: string,
  { values, isWhole }: Settings,
): string | undefined {
  if (!values.has(name) && !isWhole) return undefined;
  const value = values.has(name) ? values.get(name) : unset;
  return compares === undefined || value === undefined ? value : compares.exec(value)?.[0];
}

/** The names of a setting whose values differ. */
function changedNames(setting: LastingSetting, oldSettings: Settings, newSettings: Settings): string[] {
  const { steps = [], unless, onlyTo } = setting;
  if (unless?.test(oldSettings.everything) || unless?.test(newSettings.everything)) return [];
  return unique([...oldSettings.values.keys(), ...newSettings.values.keys()]).filter((name) => {
    if (!setting.name.test(name)) return false;
    const before = comparedValue(setting, name, oldSettings);
    const after = comparedValue(setting, name, newSettings);
    if (before === undefined || after === undefined || before === after) return false;
    const isNextStep = steps.includes(before) && Math.abs(steps.indexOf(before) - steps.indexOf(after)) === 1;
    return !isNextStep && (onlyTo === undefined || onlyTo === after);
  });
}

function findChangedSettings(change: ServerChange): ChangedSetting[] {
  const { set } = change;
  const hasMembers = set !== undefined && mixesRevisions(set);
  const changed: ChangedSetting[] = [];
  for (const pair of pairedContainers(change)) {
    const { before, after, settingsBefore, settingsAfter } = pair;
    const engine = engineOf(after);
    if (engine !== engineOf(before) || !keepsData(change.before, before)) continue;
    // Sets of releases before 1.2.0 are not recognized, so their values of these options are not read.
    const unread = new Map(isDatabase(change.before) ? [] : ownOptions(change.after.manifest, after));
    for (const setting of engine?.lastingSettings ?? []) {
      // The scripts of a StatefulDatabase know no steps between plain and encrypted: `certificates` reports that.
      if (setting.switchesEncryption && (switchesCertificates(change) || switchesIssuer(change))) continue;
      if (setting.ifChanged === 'splits' && (!hasMembers || getsIssuedCertificate(change))) continue;
      for (const name of changedNames(setting, settingsBefore(), settingsAfter()).filter((each) => !unread.has(each))) {
        const values = [settingsBefore(), settingsAfter()].map((settings) => comparedValue(setting, name, settings));
        // The other settings can be passwords.
        const title = setting.ifChanged === 'refused' ? settingWithValues(change, pair, name, values) : name;
        // No application logs in to a program such as Grafana, whose owner has lived with a random password so far.
        const isTolerated = !engine?.keepsData && isRandomValue(settingsBefore().values.get(name));
        changed.push({
          name: title,
          setting,
          isRandom: !isTolerated && isRandomValue(settingsAfter().values.get(name)),
        });
      }
    }
  }
  return changed;
}

export const lastingSettings = serverRule(['updated', 'unchanged'], (change) => {
  const changed = findChangedSettings(change);
  if (changed.length === 0) return undefined;
  const fails = changed.some(({ setting, isRandom }) => setting.ifChanged !== 'ignored' || isRandom);
  const bySetting = Map.groupBy(changed, ({ setting }) => setting);
  const details = [...bySetting].flatMap(([setting, group]) => {
    const names = listed(group.map(({ name }) => name));
    const losesLogin = setting.ifChanged === 'ignored' && group.some(({ isRandom }) => isRandom);
    return losesLogin ? randomDetails(names) : describeSetting(setting, names);
  });
  return { rule: 'engine-setting', headline: fails ? 'BREAKS' : 'CHANGES', fails, details };
});

const randomDetails = (names: string): Detail[] => [
  detail(
    'login',
    `${names} gets a new random value, and the server keeps the old one:` + ' clients that restart cannot log in',
  ),
  detail('instead', 'give the chart the value that the cluster has now, best from a Secret of your own'),
];

function describeSetting({ ifChanged, why, instead }: LastingSetting, names: string): Detail[] {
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
