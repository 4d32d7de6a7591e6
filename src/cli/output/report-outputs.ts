import type { DiagnoseFormat, ReportFormat } from './outputs';
import { sha256 } from '../../cache/entries';
import type { Diagnosis } from '../../diagnose';
import { pathsFromRoot } from '../../input/repository';
import type { Plan } from '../../plan';
import { GUARANTEES } from '../../prove';
import type { Report } from '../../prove/report';
import { type Alerts, alertsOf, alertsOfPlan, placed } from '../../report/ci/alerts';
import { alertsOfDiagnosis, diagnosisJunit } from '../../report/ci/diagnosis';
import { annotations } from '../../report/ci/github';
import { codeQuality } from '../../report/ci/gitlab';
import { junit, planJunit } from '../../report/ci/junit';
import { sarif } from '../../report/ci/sarif';
import { diagnosisMarkdown } from '../../report/diagnose/markdown';
import { diagnosisText } from '../../report/diagnose/text';
import { harmless } from '../../report/format/safe';
import { html } from '../../report/html';
import { planView, type PlanViewOptions } from '../../report/html/plan-view';
import { proveView } from '../../report/html/prove-view';
import { jsonParts, stableJson } from '../../report/json';
import { planMarkdown } from '../../report/plan/markdown';
import { planText } from '../../report/plan/text';
import { proveMarkdown } from '../../report/prove/markdown';
import { text, type TextOptions } from '../../report/prove/text';

type Rendered = string | Iterable<string>;

/** How a report is written in each format. */
type Renderers = { readonly [format in ReportFormat]: () => Rendered };

const digest = (words: string): string => sha256(words).slice(0, 32);

const titleOf = (rule: string): string => GUARANTEES.find(({ id }) => id === rule)?.title ?? rule;

const forCi = (alerts: () => Alerts): Pick<Renderers, 'sarif' | 'gitlab'> => ({
  sarif: () => sarif(alerts(), titleOf, digest),
  gitlab: () => codeQuality(alerts(), digest),
});

export function renderReport(report: Report, format: ReportFormat, options: TextOptions): Rendered {
  const alerts = (): Alerts => placed(alertsOf(report, options), pathsFromRoot(), harmless(report.sets[0]?.where));
  const renderers: Renderers = {
    text: () => text(report, options),
    json: () => jsonParts(report),
    html: () => html(proveView(report, options)),
    markdown: () => proveMarkdown(report, options),
    junit: () => junit(report, options),
    // The log of a step is where people read on.
    github: () => `${text(report, options)}${annotations(alerts())}`,
    ...forCi(alerts),
  };
  return renderers[format]();
}

export function renderDiagnosis(
  diagnosis: Diagnosis,
  format: DiagnoseFormat,
  { palette }: Pick<TextOptions, 'palette'>,
): string {
  const renderers = {
    text: () => diagnosisText(diagnosis, palette),
    json: () => stableJson(diagnosis),
    markdown: () => diagnosisMarkdown(diagnosis),
    junit: () => diagnosisJunit(diagnosis),
    github: () => `${diagnosisText(diagnosis, palette)}${annotations(alertsOfDiagnosis(diagnosis))}`,
  };
  return renderers[format]();
}

type PlanOptions = Pick<TextOptions, 'palette'> & PlanViewOptions;

export function renderPlan(plan: Plan, format: ReportFormat, { palette, behaviours }: PlanOptions): Rendered {
  const alerts = (): Alerts => placed(alertsOfPlan(plan), pathsFromRoot(), harmless(plan.sets[0]?.where));
  const renderers: Renderers = {
    text: () => planText(plan, palette),
    json: () => stableJson(plan),
    html: () => html(planView(plan, { behaviours })),
    markdown: () => planMarkdown(plan),
    junit: () => planJunit(plan),
    github: () => `${planText(plan, palette)}${annotations(alerts())}`,
    ...forCi(alerts),
  };
  return renderers[format]();
}
