/** `prove --kubernetes 1.33..1.37`: compares the reports on the same manifests under several versions of Kubernetes. */
import { differenceOf } from './upgrade-answers';
import { changedBehaviour } from './upgrade-behaviour';
import { revisionData } from '../../admission/revision-name';
import { RequestError } from '../../base/request';
import { profileOf } from '../../cluster/profile';
import { gateProblem } from '../../kubernetes/gates';
import { CANDIDATES, versionIn, versionText } from '../../kubernetes/version';
import type { Version } from '../../kubernetes/version';
import { typed } from '../../manifest/api/typed';
import { rawPodTemplate } from '../../manifest/workloads';
import type { ProveInput, RunOptions } from '../../prove';
import type { Report, SetReport } from '../../prove/report';
import { wrap } from '../../report/format/layout';
import { join, visible } from '../../report/format/safe';
import { linear } from '../../manifest/linear';

/** `1.33..1.37`. */
const RANGE = linear(/^(.+?)\.\.(.+)$/);

export const isRange = (text: string): boolean => RANGE.test(text);

/** One version of each minor, from the first to the last. */
export function versionsIn(range: string): Version[] {
  const [first, last] = (RANGE.exec(range) ?? []).slice(1).map(versionIn);
  if (first === undefined || last === undefined || first.minor >= last.minor) {
    throw new RequestError(
      `--kubernetes ${range} is not a range of versions: write the older one first, such as 1.33..1.37`,
    );
  }
  const between = Array.from({ length: last.minor - first.minor - 1 }, (_, n) =>
    versionIn(`1.${first.minor + 1 + n}`)!,
  );
  return [first, ...between, last];
}

/** A difference between a version and the one before it. */
export interface Change {
  readonly set: string;
  readonly since: string;
  readonly text: string;
}

export interface Upgrade {
  readonly versions: readonly string[];
  readonly changes: readonly Change[];
  /** The guarantees that are not compared, because one of the versions does not decide them. */
  readonly undecided: readonly string[];
  /** The report for the newest version. */
  readonly report: Report;
}

const nameOf = ({ namespace, name }: Pick<SetReport, 'namespace' | 'name'>): string => `${namespace}/${name}`;

/** The options for one version, without the gates that cannot be set there. */
function optionsFor(version: Version, options: RunOptions): RunOptions {
  const gates = Object.entries(options.featureGates ?? {}).filter(
    ([gate, value]) => gateProblem(gate, value, version) === undefined,
  );
  return { ...options, kubernetes: versionText(version), featureGates: Object.fromEntries(gates) };
}

export function upgradeOf(
  range: string,
  input: ProveInput,
  options: RunOptions,
  prove: (input: ProveInput, options: RunOptions) => Report,
): Upgrade {
  const versions = versionsIn(range);
  const reports = versions.map((version) => prove(input, optionsFor(version, options)));
  const steps = versions.slice(1).map((version, index) => {
    const differences = reports[index + 1].sets.flatMap((after) => {
      const before = reports[index].sets.find((set) => nameOf(set) === nameOf(after));
      return before === undefined ? [] : [{ set: nameOf(after), ...differenceOf(before, after) }];
    });
    return {
      changes: [
        ...rolledOut(input, versions[index], version, optionsFor(version, options)),
        ...behaviourChanges(input, versions[index], version, options),
        ...differences.flatMap(({ set, texts }) => texts.map((text) => ({ set, since: versionText(version), text }))),
      ],
      undecided: differences.flatMap(({ undecided }) => undecided),
    };
  });
  return {
    versions: versions.map(versionText),
    changes: steps.flatMap(({ changes }) => changes),
    undecided: [...new Set(steps.flatMap(({ undecided }) => undecided))],
    report: reports[reports.length - 1],
  };
}

/**
 * The sets whose pods are all replaced by the upgrade itself: the new version writes the same template in other bytes,
 * and takes it for a new revision because it does not compare revisions by meaning (kubernetes#134773).
 */
function rolledOut({ manifests }: ProveInput, before: Version, after: Version, { featureGates }: RunOptions): Change[] {
  if (profileOf(versionText(after), featureGates).comparesRevisionsByMeaning) return [];
  return manifests.statefulSets
    .filter(({ raw }) => {
      const template = rawPodTemplate(raw) ?? {};
      return revisionData(versionText(before), template) !== revisionData(versionText(after), template);
    })
    .map((set) => ({
      set: nameOf(set),
      since: versionText(after),
      text: 'the upgrade alone replaces every pod: the same template has another revision here (kubernetes#134773)',
    }));
}

function behaviourChanges({ manifests }: ProveInput, before: Version, after: Version, options: RunOptions): Change[] {
  const [was, is] = [before, after].map((version) =>
    profileOf(versionText(version), optionsFor(version, options).featureGates),
  );
  return manifests.statefulSets.flatMap((set) =>
    changedBehaviour(typed(set.raw.spec, 'StatefulSetSpec'), was, is).map((text) => ({
      set: nameOf(set),
      since: versionText(after),
      text,
    })),
  );
}

export function upgradeText({ versions, changes, undecided, report }: Upgrade): string {
  const newest = versions[versions.length - 1];
  const range = `Kubernetes ${versions[0]} to ${newest}`;
  const open =
    undecided.length === 0
      ? []
      : wrap(
          `not compared, as not every version decides it: ${undecided.join(', ')}; allow more states,` +
            ' memory or time (--max-states, --max-memory, --timeout)',
          '',
          '  ',
        );
  const rest =
    changes.length + undecided.length === 0
      ? `the same in all ${versions.length} minor versions`
      : 'all else is the same';
  const sets = [...new Set(changes.map(({ set }) => set))];
  const lines = sets.flatMap((name) => [
    `StatefulSet ${visible(name)}`,
    ...changes
      .filter(({ set }) => set === name)
      .flatMap(({ since, text }) => wrap(`from ${since}  ${visible(text)}`, '  ', '    ')),
  ]);
  const candidates = versions
    .filter((version) => CANDIDATES.has(version))
    .map((version) => `${version} is checked as the release candidate ${CANDIDATES.get(version)}.`);
  const failure =
    report.exitCode === 0
      ? []
      : wrap(
          `Exit ${report.exitCode}: the manifests do not pass under ${newest}. For the reasons, run prove with --kubernetes ${newest}.`,
          '',
          '  ',
        );
  return join([
    ...lines,
    ...(lines.length === 0 ? [] : ['']),
    ...open,
    ...candidates,
    `${range}: ${rest}.`,
    ...failure,
  ]);
}
