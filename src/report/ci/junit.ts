/**
 * JUnit's XML, as GitLab, Jenkins, Azure DevOps and others read it: a suite for each set, a case for each guarantee.
 */
import { editedAt } from '../../manifest/diagnostic';
import type { Detail, Plan } from '../../plan/report';
import { affectedBy } from '../../plan/report';
import type { Report } from '../../prove/report';
import type { Source } from '../format/code-window';
import { PLAIN } from '../format/palette';
import { harmless, inert } from '../format/safe';
import type { TextOptions } from '../format/text-options';
import { detailsOf, headlineOf, titleOf } from '../plan/text';
import { failure } from '../prove/failure';
import { fails, type Finding, findingOf } from '../prove/findings';
import { failureOf, type SameSet, sameSets } from '../prove/same-sets';
import { nameOf, undecidedOf } from '../prove/set-text';

export interface Case {
  readonly name: string;
  readonly file?: string;
  readonly line?: number;
  /** Absent if the case passes. */
  readonly outcome?: 'failure' | 'skipped';
  readonly message?: string;
  readonly text?: string;
}

export interface Suite {
  readonly name: string;
  readonly cases: readonly Case[];
}

export function junit(report: Report, { failOn = 'avoidable', source = () => undefined }: TextOptions = {}): string {
  const shown = harmless(report);
  const besides = shown.diagnostics.map(findingOf).filter((finding) => fails(finding, failOn));
  const members = sameSets(shown.sets, failOn).flatMap((answer) => answer.members);
  const suites = Map.groupBy(members, (member) => `${nameOf(member.set)} ${failureOf(member)}`);
  return xml([
    ...(besides.length === 0 ? [] : [{ name: 'manifests', cases: failuresOf(besides, source) }]),
    ...[...suites.values()].map(([first]) => ({ name: nameOf(first.set), cases: casesOf(first, source) })),
  ]);
}

/** One case for each rule, because dashboards take cases of the same name for one. */
const failuresOf = (findings: readonly Finding[], source: Source): Case[] =>
  [...Map.groupBy(findings, ({ diagnostic: { rule } }) => rule)].map(([name, all]) => {
    const [{ message, where }] = all.map(({ diagnostic }) => diagnostic);
    const text = all.flatMap((finding) => failure(finding, [], { source, palette: PLAIN })).join('\n');
    return { name, ...where, outcome: 'failure', message, text };
  });

function casesOf({ set, outcome }: Pick<SameSet, 'set' | 'outcome'>, source: Source): Case[] {
  const { failing, accepted, open } = outcome;
  const failed = failuresOf(failing.flat(), source);
  const skipped = [
    ...accepted.map((finding) => [finding.diagnostic.rule, `accepted: ${finding.accepted}`]),
    ...undecidedOf(open).flatMap(({ names, why }) => names.map((name) => [name, `undecided: ${why}`])),
  ].map(([name, message]): Case => ({ name, outcome: 'skipped', message }));
  const known = new Set([...failed, ...skipped].map(({ name }) => name));
  const passed = [...new Set(set.cells.map(({ guarantee }) => guarantee))].filter((id) => !known.has(id));
  const { file, line } = editedAt(set.where);
  return [...failed, ...skipped, ...passed.map((name) => ({ name }))].map((each) => ({ file, line, ...each }));
}

const detailsText = (details: readonly Detail[]): string =>
  details.map(({ label, lines }) => `${label}: ${lines.join('\n  ')}`).join('\n');

/** A case for each set, and for each other object with consequences. */
export function planJunit(plan: Plan): string {
  const { sets, objects } = harmless(plan);
  const cases = [...sets, ...affectedBy({ sets: [], objects })].map((affected): Case => {
    const failing = affected.consequences.filter(({ fails: doesFail }) => doesFail);
    const open = failing.filter(({ accepted }) => accepted === undefined);
    const { file, line } = editedAt(affected.where);
    const [first] = open.length > 0 ? open : failing;
    return {
      name: titleOf(affected),
      file,
      line,
      ...(first === undefined
        ? {}
        : {
            outcome: open.length > 0 ? 'failure' : 'skipped',
            message: headlineOf(first, affected),
            text: detailsText(detailsOf(failing)),
          }),
    };
  });
  return xml([{ name: 'plan', cases }]);
}

export function xml(suites: readonly Suite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="cdk8s-stateful"${countsOf(all)}>`,
    ...suites.flatMap(({ name, cases }) => [
      `  <testsuite name="${escaped(name)}"${countsOf(cases)}>`,
      ...cases.map((each) => testcase(name, each)),
      '  </testsuite>',
    ]),
    '</testsuites>',
    '',
  ].join('\n');
}

function countsOf(cases: readonly Case[]): string {
  const count = (wanted: Case['outcome']): number => cases.filter(({ outcome }) => outcome === wanted).length;
  return ` tests="${cases.length}" failures="${count('failure')}" errors="0" skipped="${count('skipped')}"`;
}

function testcase(suite: string, { name, file, line, outcome, message = '', text }: Case): string {
  const at = file === undefined ? '' : ` file="${escaped(file)}" line="${line}"`;
  const head = `    <testcase classname="${escaped(suite)}" name="${escaped(name)}"${at}`;
  if (outcome === undefined) return `${head}/>`;
  const body = text === undefined ? '/>' : `>${escaped(inert(text))}</${outcome}>`;
  return `${head}>\n      <${outcome} message="${escaped(message)}"${body}\n    </testcase>`;
}

const ENTITIES: { readonly [character: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

/** Control characters, which XML cannot hold at all, are visible text by now (`harmless`). */
const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => ENTITIES[character]);
