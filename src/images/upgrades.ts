/** Whether a server can use the data of another version, and the steps that lead there if it cannot. */
import type { RemovedSetting, UpgradeRule } from './engine';
import type { SinceRelease } from './fact';
import { engineOf } from './index';
import { versionOf } from './reference';
import { type Version, compared, parsed, valueSince } from './versions';

/** The releases to which the server has to be upgraded first, in this order. */
function stepsBetween(from: Version, to: Version, earliest: SinceRelease<string>): string[] {
  const needed = valueSince(earliest, to);
  if (needed === undefined || compared(from, parsed(needed)) >= 0) return [];
  return [...stepsBetween(from, parsed(needed), earliest), needed];
}

/** The releases on the way from a version to the newest one that the rule knows. */
export const upgradePath = ({ up }: UpgradeRule, from: Version): string[] =>
  stepsBetween(from, [Infinity], up?.from ?? {});

export interface UpgradeProblem {
  readonly why: string;
  readonly instead: string;
}

interface Step {
  readonly rule: UpgradeRule;
  readonly from: Version;
  readonly to: Version;
  readonly isUpgrade: boolean;
}

/** Undefined if both images have the same data format, or if one of them is not known. */
function stepOf(from: string, to: string): Step | undefined {
  const engine = engineOf({ name: '', image: to });
  const rule = engine?.upgrades;
  const before = versionOf(from);
  const after = versionOf(to);
  if (rule === undefined || engineOf({ name: '', image: from }) !== engine || !before || !after) return undefined;
  const parts = valueSince(rule.formatParts, after);
  const difference = compared(after.slice(0, parts), before.slice(0, parts));
  return difference === 0 ? undefined : { rule, from: before, to: after, isUpgrade: difference > 0 };
}

/** Why a server of image `to` cannot use the data that a server of image `from` wrote, and what to do instead. */
export function upgradeProblem(from: string, to: string, settings = ''): UpgradeProblem | undefined {
  const step = stepOf(from, to);
  if (step === undefined) return undefined;
  const { up, down, end } = step.rule;
  if (!step.isUpgrade) return down === undefined ? undefined : { why: down, instead: RESTORE };
  if (up === undefined || up.unless?.test(settings)) return undefined;
  if (up.from === undefined) return { why: up.otherwise, instead: up.instead ?? RESTORE };
  const steps = stepsBetween(step.from, step.to, up.from);
  if (steps.length === 0) return undefined;
  const after = end === undefined ? '' : `; run ${end} after each upgrade`;
  return { why: up.otherwise, instead: `first upgrade to ${steps.join(', then to ')}${after}` };
}

const RESTORE = 'keep the version, or restore a backup that the older version made';

/** Settings that the new release lacks, and the old one has. */
export function removedSettings(from: string, to: string): RemovedSetting[] {
  const before = versionOf(from);
  const after = versionOf(to);
  if (before === undefined || after === undefined) return [];
  return (engineOf({ name: '', image: to })?.removedSettings ?? []).filter(
    ({ since, image }) =>
      (image?.test(to) ?? true) && compared(before, parsed(since)) < 0 && compared(after, parsed(since)) >= 0,
  );
}

/** The command that must have ended the last upgrade before this one begins. */
export function lastUpgradeEnd(from: string, to: string): string | undefined {
  const step = stepOf(from, to);
  return step?.isUpgrade === true ? step.rule.end : undefined;
}
