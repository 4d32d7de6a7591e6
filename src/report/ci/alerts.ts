/**
 * Turns the report of `prove` or `plan` into a list of findings, each with a rule, a place and a level. Every format in
 * this folder is made from that list.
 */
import type { Location, Sentence } from '../../manifest/diagnostic';
import { LEFT_OUT } from '../../manifest/findings';
import { unique } from '../../manifest/grouped';
import type { Affected, Plan } from '../../plan/report';
import { affectedBy, failsRun, isSerious } from '../../plan/report';
import type { Counterexample, Report } from '../../prove/report';
import { harmless } from '../format/safe';
import type { TextOptions } from '../format/text-options';
import { rowsOf } from '../plan/rows';
import { detailsOf, headlineOf, titleOf } from '../plan/text';
import { fails, type Finding, findingOf } from '../prove/findings';
import { sameSets, wordsOf } from '../prove/same-sets';
import { nameOf, undecidedOf } from '../prove/set-text';
import { changes } from '../timeline/changes';

export interface Alert {
  /** Such as `storage/kept`. */
  readonly rule: string;
  /** Only an `error` fails the run. */
  readonly level: 'error' | 'warning' | 'note';
  /** The StatefulSet that it is about, such as `prod/db`. */
  readonly set?: string;
  /** In lower case and without a full stop. */
  readonly message: Sentence;
  readonly reason?: Sentence;
  readonly advice?: Sentence;
  readonly where?: Location;
  /** The counterexample, one line for each step. */
  readonly steps: readonly string[];
  /** Why the author accepts it. */
  readonly accepted?: string;
  /** The place of the acceptance, if it is not in the manifest. */
  readonly acceptedAt?: Location;
}

export interface Alerts {
  readonly command: 'prove' | 'plan' | 'diagnose';
  readonly version: string;
  readonly alerts: readonly Alert[];
  /** The questions that could not be decided, and why. */
  readonly undecided: readonly string[];
}

export function alertsOf(report: Report, { failOn = 'avoidable' }: Pick<TextOptions, 'failOn'> = {}): Alerts {
  const shown = harmless(report);
  const answers = sameSets(shown.sets, failOn);
  // Notes about parts that are left out ask for no change.
  const besides = shown.diagnostics
    .map(findingOf)
    .filter((finding) => finding.diagnostic.rule !== LEFT_OUT || fails(finding, failOn));
  const members = answers.flatMap((answer) => answer.members);
  const ofSets = members.flatMap(({ set, outcome: { failing, suggestions, accepted } }) => [
    ...failing.map(([finding]) => ({ set, finding, isFailure: true })),
    ...[...suggestions, ...accepted].map((finding) => ({ set, finding, isFailure: false })),
  ]);
  // Each place gets its finding once, however many overlays use the file.
  const atPlaces = Map.groupBy(ofSets, ({ set, finding, isFailure }) =>
    JSON.stringify([finding.diagnostic.where ?? set.where, wordsOf(set, finding), isFailure, finding.accepted]),
  );
  const undecided = answers.flatMap(({ set, outcome }) =>
    undecidedOf(outcome.open).map(({ names, why }) => `${nameOf(set)}: ${names.join(', ')}: ${why}`),
  );
  return {
    command: 'prove',
    version: shown.tool.version,
    alerts: worstFirst([
      ...besides.map((finding) => alertOf(finding, fails(finding, failOn))),
      ...[...atPlaces.values()].map(([{ set, finding, isFailure }]) => ({
        where: set.where,
        ...alertOf(finding, isFailure),
        set: nameOf(set),
      })),
    ]),
    undecided: unique(undecided),
  };
}

function alertOf({ diagnostic, cell, accepted, acceptedAt }: Finding, isFailure: boolean): Alert {
  const { rule, severity, message, reason, advice, where } = diagnostic;
  return {
    rule,
    level: isFailure ? 'error' : severity === 'question' ? 'note' : 'warning',
    message,
    ...(reason === undefined ? {} : { reason }),
    ...(advice === undefined ? {} : { advice }),
    ...(where === undefined ? {} : { where }),
    steps: cell?.counterexample === undefined ? [] : stepLines(cell.counterexample),
    ...(accepted === undefined ? {} : { accepted }),
    ...(acceptedAt === undefined ? {} : { acceptedAt }),
  };
}

function stepLines({ timeline: { start, steps } }: Counterexample): string[] {
  return steps.map(({ actor, action, command, after, note }, i) => {
    const changed = changes(i === 0 ? start : steps[i - 1].after, after).join('; ');
    return (
      `${actor}: ${command ?? action}${changed === '' ? '' : ` (${changed})`}` +
      `${note === undefined ? '' : `: ${note}`}`
    );
  });
}

/** Only consequences that can fail the run are findings. An ordinary rollout is not. */
export function alertsOfPlan(plan: Plan): Alerts {
  const shown = harmless(plan);
  const { tool, diagnostics } = shown;
  return {
    command: 'plan',
    version: tool.version,
    alerts: worstFirst([
      ...diagnostics
        .filter(({ rule }) => rule !== LEFT_OUT)
        .map((diagnostic) => alertOf(findingOf(diagnostic), diagnostic.severity === 'error')),
      ...rowsOf(affectedBy(shown)).flatMap(alertsOfObject),
    ]),
    undecided: [],
  };
}

function alertsOfObject(affected: Affected): Alert[] {
  return affected.consequences.filter(isSerious).map((consequence) => ({
    rule: `plan/${consequence.rule}`,
    level: failsRun(consequence) ? 'error' : 'warning',
    set: titleOf(affected),
    message: headlineOf(consequence, affected),
    reason: detailsOf([{ ...consequence, accepted: undefined }])
      .map(({ label, lines }) => `${label}: ${lines.join('; ')}`)
      .join('. '),
    where: affected.where,
    steps: [],
    ...(consequence.accepted === undefined ? {} : { accepted: consequence.accepted }),
    ...(consequence.acceptedAt === undefined ? {} : { acceptedAt: consequence.acceptedAt }),
  }));
}

const LEVELS: readonly Alert['level'][] = ['error', 'warning', 'note'];

const worstFirst = (alerts: readonly Alert[]): Alert[] =>
  [...alerts].sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));

/** The whole finding in sentences. The first one has to make sense alone: some dashboards show only that. */
export function sentences({ set, message, advice, reason }: Alert): string {
  return [
    `${set === undefined ? '' : `${set}: `}${message}.`,
    ...(advice === undefined ? [] : [`Instead: ${advice}.`]),
    ...(reason === undefined ? [] : [`Why: ${reason}.`]),
  ].join(' ');
}

/** Removes `./`: reports name files from the root of a repository. */
export const relative = (file: string): string => file.replace(/^(?:\.\/)+/, '');

/**
 * Gives every finding a place that GitHub and GitLab take: they need one, with a path from the root of the repository.
 *
 * @param otherwise the place of findings about the whole run, such as the first set
 */
export function placed(all: Alerts, fromRoot: (file: string) => string, otherwise: Location | undefined): Alerts {
  const rooted = (where: Location): Location => ({
    ...where,
    file: fromRoot(where.file),
    ...(where.program && { program: { ...where.program, file: fromRoot(where.program.file) } }),
  });
  const first = otherwise ?? all.alerts.find(({ where }) => where !== undefined)?.where;
  return {
    ...all,
    alerts: all.alerts.map(({ where = first, acceptedAt, ...alert }) => ({
      ...alert,
      ...(where && { where: rooted(where) }),
      ...(acceptedAt && { acceptedAt: rooted(acceptedAt) }),
    })),
  };
}

/** Computes the digest of a text. A parameter, because only the command line may use Node's `crypto`. */
export type Digest = (text: string) => string;

/**
 * Fingerprints by which GitHub and GitLab recognize a finding in the next run. They stay the same when lines move and
 * numbers change, but a reworded message is a new finding to them. They include the file, because GitLab shows one
 * finding for a fingerprint, and jobs for two folders can find the same in sets of the same name.
 */
export function fingerprintsOf(alerts: readonly Alert[], digest: Digest): string[] {
  const seen = new Map<string, number>();
  return alerts.map(({ rule, set = '', message, where }) => {
    const key = JSON.stringify([rule, set, message.replace(/\d+/g, '0'), relative(where?.file ?? '')]);
    const count = (seen.get(key) ?? 0) + 1;
    seen.set(key, count);
    return `${digest(key)}:${count}`;
  });
}
