import { pairedContainers } from '../containers';
import { detail, ruleFor } from './rule';
import { kubectl } from '../../advice/kubectl';
import { imageFactsOf } from '../../images/data-folders';
import type { RemovedSetting } from '../../images/engine';
import { versionOf } from '../../images/reference';
import { type UpgradeProblem, lastUpgradeEnd, removedSettings, upgradeProblem } from '../../images/upgrades';
import { isLasting } from '../../prove/rules/data-mounts';
import type { Subject } from '../../subject';
import type { ContainerPair } from '../containers';
import { hasFailover } from '../failover';
import { ownEngineOf, upgradesDataOf } from '../own-database';
import { recipe } from '../recipes/steps';
import type { Consequence, Detail } from '../report';
import type { UpdatedSet } from '../set-change';

/** Whether a container has a volume that outlives its pod. */
export const keepsData = (set: Subject, { volumeMounts = [] }: ContainerPair['before']): boolean =>
  volumeMounts.some(({ name }) => isLasting(set, name));

/** The new version of a server cannot use the data that the old one wrote, or only after a last step there. */
export const engineUpgrade = ruleFor(['updated'], (change) => {
  const { name, old, new: wanted, run, bad } = change;
  const upgraded = pairedContainers(change).filter(
    ({ before, after }) => before.image !== after.image && keepsData(old, before),
  );
  const inPlace = upgraded.find(
    ({ before, after }) =>
      upgradesDataOf(wanted, before.image ?? '') && upgradeProblem(before.image ?? '', after.image ?? '') !== undefined,
  );
  if (inPlace !== undefined) return inPlaceUpgrade(hasFailover(wanted) ? 'the primary' : `${name}-0`);
  const [problem] = upgraded.flatMap((pair) => problemOf(pair) ?? []);
  if (problem !== undefined) {
    const way = ownWay(change, upgraded) ?? detail('instead', problem.instead);
    const stops =
      bad === undefined || run?.deleted.length === 0
        ? []
        : [detail('stuck', `at ${name}-${bad.notReady[0] ?? wanted.start}, which crash-loops`)];
    return {
      rule: 'engine-version',
      headline: 'BREAKS',
      fails: true,
      details: [detail('data', problem.why), ...stops, way],
    };
  }
  const [end] = upgraded.flatMap(({ before, after }) => lastUpgradeEnd(before.image ?? '', after.image ?? '') ?? []);
  return end === undefined
    ? undefined
    : {
        rule: 'engine-version',
        headline: 'CHANGES',
        fails: false,
        details: [
          detail(
            'first',
            `${end}, unless it was run after the last upgrade: without it, the new server does not start`,
          ),
        ],
      };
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

/** A StatefulDatabase upgrades PostgreSQL in place, and goes back to the data from before. */
function ownWay({ old, new: wanted }: UpdatedSet, [{ before, after }]: readonly ContainerPair[]): Detail | undefined {
  if (ownEngineOf(wanted) !== 'postgresql') return undefined;
  const [from = 0, to = 0] = [before, after].map(({ image = '' }) => versionOf(image)?.[0]);
  if (from < to) return detail('instead', `add upgradeFrom: { version: '${from}' } to the options of the engine`);
  const back = `${kubectl(old, `exec ${old.name}-0 -c postgresql`)} -- sh /pinned-scripts/upgrade.sh back`;
  const words = `${back} (this gives up all writes since the upgrade)`;
  return upgradesDataOf(old, after.image ?? '') ? recipe('first', [{ words, commands: [back] }]) : undefined;
}

function problemOf({ before, after, from, to }: ContainerPair): UpgradeProblem | undefined {
  const [old, written] = [before.image ?? '', after.image ?? ''];
  const isSet = ({ name }: RemovedSetting): boolean =>
    [from(), to()].some(({ values }) => [...values.keys()].some((each) => name.test(each)));
  return upgradeProblem(old, written) ?? foreignData(before, after) ?? removedSettings(old, written).find(isSet);
}

/** The new image is of another maker, and does not start on the data of the old one. */
function foreignData(before: ContainerPair['before'], after: ContainerPair['before']): UpgradeProblem | undefined {
  const [from, to] = [before, after].map(imageFactsOf);
  if (from?.onlyItsOwn === undefined || to === undefined || from.repository === to.repository) return undefined;
  return { why: from.onlyItsOwn, instead: 'dump the data, and restore them into a new set' };
}
