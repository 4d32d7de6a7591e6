import { posix } from 'path';
import { knownNames } from '../../base/request';
import { SETTINGS_FILE } from '../../input/files';
import { UsageError } from '../../input/usage-error';
import { type Diagnostic, FAIL_ON, type FailOn } from '../../manifest/diagnostic';
import { EXIT } from '../../manifest/exit-code';
import type { WrittenObject } from '../../manifest/objects';
import { planOfUnits } from '../../plan';
import { ACCEPT_TRAILER, type Acceptance } from '../../plan/acceptance';
import { behavioursOf } from '../../plan/behaviours';
import type { Plan } from '../../plan/report';
import type { Acceptance as AcceptedRule } from '../../prove/verdict/accept';
import { PLAIN } from '../../report/format/palette';
import { clusterOptions } from '../flags/cluster';
import { withoutRepeated } from '../input';
import { type Commits, withMerge } from '../input/plan-sides';
import { checkOutputs, parseOutputs, REPORT_FORMATS, writeOutputs } from '../output/outputs';
import { renderPlan } from '../output/report-outputs';
import type { Terminal } from '../output/terminal';
import type { SettingsFlags } from '../settings';
import { judgementFor } from '../settings/judgement';
import { changedGuarantees, removedGuarantees, withGuarantees } from '../settings/guarantees';
import { newlyIgnored } from '../settings/newly-ignored';

/** The flags as commander parses them. */
export interface PlanFlags extends SettingsFlags {
  readonly output?: readonly string[];
  readonly accept?: readonly string[];
}

/** `plan`: returns the exit code of the plan, which does not depend on the format. */
export function planCommand(first: string, second: string | undefined, flags: PlanFlags, terminal: Terminal): number {
  const outputs = parseOutputs(flags.output ?? [], REPORT_FORMATS);
  const accept = (flags.accept ?? []).map(parseAcceptance);
  const failOn = knownNames('severity', FAIL_ON, [flags.failOn ?? 'avoidable'])[0] as FailOn;
  const where = clusterOptions(flags);
  return withMerge(first, second, { flags, where, terminal }, ({ units: read, paths, ...merge }, earlier, commits) => {
    const units = read.map((unit) => ({
      ...unit,
      before: withGuarantees(unit.before, flags.settings),
      after: withGuarantees(unit.after, flags.settings),
    }));
    checkOutputs(outputs, [...paths, ...(flags.settings === undefined ? [] : [flags.settings.path])]);
    const { accept: inSettings = [], expired } = judgementFor(flags.settings, {
      command: 'plan',
      paths: second === undefined ? [first, '.'] : [first, second],
      objects: units.flatMap(({ before: old, after: written }) =>
        [old, written].flatMap(({ manifests }) => Object.values<readonly WrittenObject[]>(manifests).flat()),
      ),
    });
    const inCommits = readTrailers(commits ?? { messages: '', mayAccept: false });
    const judged = planOfUnits(units, {
      ...where,
      ...merge,
      failOn,
      accept: [...accept, ...inCommits.accept, ...inSettings.map(withPlanId)],
    });
    const mistakes = judged.exitCode === EXIT.failed ? inCommits.mistakes : [];
    const changesSettings = judged.files?.some(({ path }) => posix.basename(path) === SETTINGS_FILE);
    const plan: Plan = {
      ...judged,
      diagnostics: [
        ...withoutRepeated(judged.diagnostics),
        ...expired,
        ...mistakes,
        ...removedGuarantees(earlier.guarantees, flags.settings),
        ...(changesSettings
          ? [...newlyIgnored(earlier.ignore, flags.settings), ...changedGuarantees(flags.settings)]
          : []),
      ],
      ...(commits?.mayAccept && { internal: { readsCommits: true } }),
    };
    writeOutputs(outputs, terminal, ({ format, file }) =>
      renderPlan(plan, format, {
        palette: file === undefined ? terminal.palette : PLAIN,
        behaviours: (set) => behavioursOf(units, where, set),
      }),
    );
    return plan.exitCode;
  });
}

/** An acceptance of the settings file, such as `plan/quorum` for `prod/etcd`, under its id in `--accept`. */
const withPlanId = ({ rule, set, reason, where }: AcceptedRule): Acceptance => ({
  id: [...(set === undefined ? [] : [set]), rule.slice('plan/'.length)].join('/'),
  reason,
  where,
});

const ID_AND_REASON = /^([^=]+)=(.*\S.*)$/s;

function readTrailers({ messages, mayAccept }: Commits): {
  readonly accept: Acceptance[];
  readonly mistakes: Diagnostic[];
} {
  const accept: Acceptance[] = [];
  const mistakes: Diagnostic[] = [];
  for (const [line, value] of messages.matchAll(new RegExp(`^${ACCEPT_TRAILER}:(.*)$`, 'gim'))) {
    const [, id, reason] = ID_AND_REASON.exec(value) ?? [];
    if (!mayAccept) {
      mistakes.push({
        rule: 'settings/accept',
        severity: 'warning',
        message: `"${line}" in a commit message accepts nothing: the target branch has acceptInCommits: false`,
        advice: `add the rule and the reason to accept in ${SETTINGS_FILE}`,
      });
    } else if (reason === undefined) {
      mistakes.push({
        rule: 'settings/accept',
        severity: 'warning',
        message: `"${line}" in a commit message has no reason, and accepts nothing`,
        advice: `write ${ACCEPT_TRAILER}: NAME/RULE=REASON`,
      });
    } else {
      accept.push({ id: id.trim(), reason: reason.trim(), isInCommit: true });
    }
  }
  return { accept, mistakes };
}

function parseAcceptance(value: string): Acceptance {
  const [, id, reason] = ID_AND_REASON.exec(value) ?? [];
  if (reason === undefined) {
    throw new UsageError(`--accept ${value}: write the rule and why it is accepted, as in --accept etcd/quorum=REASON`);
  }
  return { id, reason: reason.trim() };
}
