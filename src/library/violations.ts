import type { Violation } from './validation';
import type { ConstructMetadata } from '../input/construct-paths';
import type { FailOn } from '../manifest/diagnostic';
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
  // cdk8s-cli looks up the construct by this name. If objects share it, the entry may be that of another kind.
  const nameOf = (set: SetReport): string =>
    set.where.construct === undefined && Object.hasOwn(metadata, set.name) ? `StatefulSet/${set.name}` : set.name;
  return [
    ...shown.diagnostics
      .map(findingOf)
      .filter((finding) => fails(finding, failOn))
      .map((finding) => violation(finding, '')),
    ...shown.sets.flatMap((set) =>
      findings(set)
        .filter((finding) => fails(finding, failOn))
        .map((finding) => violation(finding, nameOf(set), set)),
    ),
    ...(report.exitCode === 3 ? shown.sets.flatMap((set) => inconclusive(set, nameOf(set))) : []),
  ];
}

function violation({ diagnostic, cell }: Finding, resourceName: string, set?: SetReport): Violation {
  const where = diagnostic.where ?? set?.where;
  return {
    ruleName: diagnostic.rule,
    recommendation:
      diagnostic.reason === undefined ? diagnostic.message : `${diagnostic.message}: ${diagnostic.reason}`,
    fix: diagnostic.advice ?? cell?.counterexample?.remedy ?? 'see the rule in the documentation',
    violatingResources: [{ resourceName, locations: where ? [place(where)] : [], manifestPath: where?.file ?? '' }],
  };
}

function inconclusive(set: SetReport, resourceName: string): Violation[] {
  return byGuarantee(set)
    .filter((row) => ['BOUNDED', 'VACUOUS', 'NOT MODELLED'].includes(row.label))
    .map(({ guarantee, label, cells }) => ({
      ruleName: guarantee,
      recommendation: `${label}, so not proved: ${cells.find((cell) => cell.verdict === label)!.claim}`,
      fix: 'see the log for what is missing',
      violatingResources: [{ resourceName, locations: [place(set.where)], manifestPath: set.where.file }],
    }));
}
