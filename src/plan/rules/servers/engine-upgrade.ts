import { usesOtherFolder } from './data-locations';
import { kubectl } from '../../../advice/kubectl';
import { engineOf } from '../../../images';
import { imageFactsOf } from '../../../images/data-folders';
import { isAtLeast } from '../../../images/dropped';
import type { RemovedSetting } from '../../../images/engine';
import { versionOf } from '../../../images/reference';
import { lastUpgradeEnd, removedSettings, upgradeProblem, type UpgradeProblem } from '../../../images/upgrades';
import type { Container } from '../../../manifest/api/types';
import { type ContainerPair, keepsData, pairedContainers } from '../../changes/containers';
import { isDisposable } from '../../changes/disposable';
import { hasFailover } from '../../changes/failover';
import { type Edit, upgradesDataOf } from '../../changes/own-database';
import type { ServerChange } from '../../changes/server-change';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { detail, warning } from '../details';
import { serverRule } from '../rule';
import { ownEngineOf } from '../../../subject/database';

/** The new version of a server cannot use the data that the old one wrote, or only after a last step there. */
export const engineUpgrade = serverRule(['updated'], (change) => {
  const upgraded = pairedContainers(change).filter(
    (pair) =>
      pair.before.image !== pair.after.image && keepsData(change.before, pair.before) && !usesOtherFolder(change, pair),
  );
  const images = upgraded.map(({ before, after }) => ({ before: before.image ?? '', after: after.image ?? '' }));
  if (images.some(({ before, after }) => upgradesDataOf(change.after, before) && upgradeProblem(before, after))) {
    return inPlaceUpgrade(hasFailover(change.after) ? 'the primary' : `${change.after.name}-0`);
  }

  const [problem] = upgraded.flatMap((pair) => findProblem(pair) ?? []);
  if (problem !== undefined) {
    const advice = (change.set && databaseAdvice(change.set, upgraded[0])) ?? detail('instead', problem.instead);
    const details = [detail('data', problem.why), ...crashLoop(change), advice];
    return { rule: 'engine-version', headline: 'BREAKS', fails: true, details };
  }

  const [lastStep] = images.flatMap(({ before, after }) => lastUpgradeEnd(before, after) ?? []);
  if (lastStep === undefined) return undefined;
  const first = `${lastStep}, unless it was run after the last upgrade: without it, the new server does not start`;
  return warning('engine-version', [detail('first', first)]);
});

const inPlaceUpgrade = (primary: string): Consequence => ({
  rule: 'engine-version',
  headline: 'CHANGES',
  fails: false,
  details: [
    detail('upgrade', `${primary} copies its data with pg_upgrade, and writes pause for that long`),
    detail('needs', 'room for a second copy on each volume, or the old release goes on: the old data are kept'),
  ],
});

/** The pod at which the rollout of a set stops. */
function crashLoop({ set }: ServerChange): Detail[] {
  if (set?.kind !== 'updated' || set.bad === undefined || set.run?.deleted.length === 0) return [];
  return [detail('stuck', `at ${set.name}-${set.bad.notReady[0] ?? set.after.start}, which crash-loops`)];
}

/** A StatefulDatabase upgrades PostgreSQL in place, and goes back to the data from before. */
function databaseAdvice(set: Edit, { before, after }: ContainerPair): Detail | undefined {
  if (ownEngineOf(set.after) !== 'postgresql') return undefined;
  const major = ({ image = '' }: Container) => versionOf(image)?.[0] ?? 0;
  if (major(before) < major(after)) {
    if (!hasFailover(set.after)) return detail('instead', standaloneAdvice(set));
    // The library knows the old programs only of the official image.
    const image = /^(?:docker\.io\/library\/)?postgres:[\d.]+-[\w.]+$/.test(after.image!)
      ? ''
      : `, image: '${before.image}'`;
    return detail('instead', `add upgradeFrom: { version: '${major(before)}'${image} } to the options of the engine`);
  }
  if (!upgradesDataOf(set.before, after.image ?? '')) return undefined;
  const back = `${kubectl(set, `exec ${set.name}-0 -c postgresql`)} -- sh /pinned-scripts/upgrade.sh back`;
  return recipe('first', [
    { words: `${back} (this gives up all writes since the upgrade)`, commands: [back] },
    { words: `wait until each server runs version ${major(after)}`, commands: [awaitVersion(set, major(after))] },
  ]);
}

/** A standalone server has no code for an upgrade. */
const standaloneAdvice = ({ applied, surroundings }: Edit): string =>
  isDisposable(applied.before!, surroundings)
    ? 'the database is disposable, so give it another name, with which it starts on a new volume'
    : 'remove standalone in a merge of its own, and upgrade in the next. Or restore a dump to a new database';

/** Each server puts its old data back when it restarts, with a script that the merge removes. */
function awaitVersion(set: Edit, major: number): string {
  const exec = kubectl(set, `exec ${set.name}-$i -c postgresql`);
  const hasVersion = `${exec} -- psql -h /var/run/postgresql -U postgres -Atc 'SHOW server_version' | grep '^${major}'`;
  return `for i in $(seq 0 ${set.before.replicas - 1}); do until ${hasVersion}; do sleep 5; done; done`;
}

function findProblem({ before, after, settingsBefore, settingsAfter }: ContainerPair): UpgradeProblem | undefined {
  const { image: oldImage = '' } = before;
  const { image: newImage = '' } = after;
  const isUsed = ({ name }: RemovedSetting): boolean =>
    [...settingsBefore().values.keys(), ...settingsAfter().values.keys()].some((key) => name.test(key));
  return (
    upgradeProblem(oldImage, newImage, settingsAfter().everything) ??
    foreignData(before, after) ??
    removedSettings(oldImage, newImage).find(isUsed)
  );
}

const DUMP = 'dump the data, and restore them into a new StatefulSet';

/** The new image has another server, or is of another maker, and does not start on the data of the old one. */
export function foreignData(before: Container, after: Container): UpgradeProblem | undefined {
  const refused = engineOf(after)?.refusesDataOf;
  if (refused && refused.engine === engineOf(before)?.name && isAtLeast(before.image ?? '', refused.since)) {
    return { why: refused.why, instead: DUMP };
  }
  const from = imageFactsOf(before);
  const to = imageFactsOf(after);
  if (from?.onlyItsOwn === undefined || to === undefined || from.repository === to.repository) return undefined;
  return { why: from.onlyItsOwn, instead: DUMP };
}
