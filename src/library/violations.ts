import type { Violation } from './validation';
import type { ConstructMetadata } from '../input/construct-paths';
import type { FailOn, Location } from '../manifest/diagnostic';
import { unique } from '../manifest/grouped';
import type { Report, SetReport } from '../prove/report';
import { harmless } from '../report/format/safe';
import { place } from '../report/prove/finding';
import { fails, findingOf, findings, type Finding } from '../report/prove/findings';
import { byGuarantee } from '../report/prove/matrix';

/**
 * The findings that make a report fail, as violations. Others are left out: cdk8s-cli would show them as failures.
 */
export function violations(report: Report, failOn: FailOn, metadata: ConstructMetadata): Violation[] {
  const shown = harmless(report);
  const failing = (all: readonly Finding[]): Finding[] => all.filter((finding) => fails(finding, failOn));
  return [
    ...failing(shown.diagnostics.map(findingOf)).map((finding) =>
      violation([finding], resourceAt('', finding.diagnostic.where)),
    ),
    ...shown.sets.flatMap((set) =>
      [...Map.groupBy(failing(findings(set)), changeOf).values()].map((group) =>
        violation(group, resourceOf(set, metadata, group[0].diagnostic.where)),
      ),
    ),
    ...(report.exitCode === 3 ? shown.sets.flatMap((set) => inconclusive(set, resourceOf(set, metadata))) : []),
  ];
}

type Resource = Violation['violatingResources'][number];

const resourceAt = (resourceName: string, where?: Location, note = ''): Resource => ({
  resourceName,
  locations: where ? [place(where) + note] : [],
  manifestPath: where?.file ?? '',
});

/**
 * cdk8s-cli looks up the construct by the resource's name. If objects share it, the entry may belong to another
 * kind.
 */
function resourceOf(set: SetReport, metadata: ConstructMetadata, where = set.where): Resource {
  const {
    name,
    where: { construct },
  } = set;
  const ownPaths = [construct, `${construct}/Workload/Resource`];
  if (!Object.hasOwn(metadata, name) || ownPaths.includes(metadata[name].path)) return resourceAt(name, where);
  return resourceAt(`StatefulSet/${name}`, where, construct && ` (construct ${construct})`);
}

/** Findings with the same advice for the same place are one mistake. */
function changeOf(finding: Finding): string | Finding {
  const { advice, where } = finding.diagnostic;
  return advice === undefined || where === undefined ? finding : `${place(where)} ${advice}`;
}

function violation(group: readonly Finding[], resource: Resource): Violation {
  const [{ diagnostic, cell }] = group;
  const { message, reason, advice } = diagnostic;
  const [ruleName, ...others] = unique(group.map((finding) => finding.diagnostic.rule));
  const also = others.length === 0 ? '' : ` (this also breaks ${others.join(', ')})`;
  return {
    ruleName,
    recommendation: `${reason === undefined ? message : `${message}: ${reason}`}${also}`,
    fix: advice ?? cell?.counterexample?.remedy ?? 'see the rule in the documentation',
    violatingResources: [resource],
  };
}

function inconclusive(set: SetReport, resource: Resource): Violation[] {
  return byGuarantee(set)
    .filter((row) => ['BOUNDED', 'VACUOUS', 'NOT MODELLED'].includes(row.label))
    .map(({ guarantee, label, cells }) => ({
      ruleName: guarantee,
      recommendation: `${label}, so not proved: ${cells.find((cell) => cell.verdict === label)!.claim}`,
      fix: 'see the log for what is missing',
      violatingResources: [resource],
    }));
}
