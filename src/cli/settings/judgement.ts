import { coversAll, type Settings } from '.';
import type { Diagnostic } from '../../manifest/diagnostic';
import { isNamed } from '../../manifest/named';
import type { WrittenObject } from '../../manifest/objects';
import { type Acceptance, type Judgement, acceptanceText } from '../../prove/verdict/accept';

/** The run that the settings are applied to. */
export interface Asked {
  readonly command: 'prove' | 'plan';
  /** The files and folders that the user named. */
  readonly paths: readonly string[];
  /** The objects that findings can be about. */
  readonly objects: readonly WrittenObject[];
}

/** How the findings of a run are judged. */
export interface Judged extends Judgement {
  /** Warnings about acceptances that have expired. */
  readonly expired: readonly Diagnostic[];
}

/** Leaves out acceptances for the other command, and for objects that a run on a part of a repository does not read. */
export function judgementFor(settings: Settings | undefined, { command, paths, objects }: Asked): Judged {
  if (settings === undefined) return { expired: [] };
  const isWhole = coversAll(settings, paths);
  const isAsked = ({ rule, set }: Acceptance): boolean =>
    rule.startsWith('plan/') === (command === 'plan') && (isWhole || objects.some((object) => isNamed(object, set)));
  return {
    accept: settings.accept.filter(isAsked),
    severities: settings.severities,
    expired: settings.expired.filter(isAsked).map((each) => ({
      rule: 'settings/accept',
      severity: 'warning',
      message: `${acceptanceText(each)} was accepted until ${each.until}, and is not any more`,
      reason: each.reason,
      advice: 'correct the manifest and delete this, or write another day',
      where: each.where,
    })),
  };
}
