/** Goal: each program of the manual, with each engine's example, gets a clean `prove`, and a clean plan from nothing. */
import { asText } from './program';
import { affectedBy, isSerious } from '../../src/plan/report';
import { prove } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { findings } from '../../src/report/prove/findings';
import { programsOf, snippets } from '../docs/manual';
import { objectsOfProgram } from '../docs/program';
import { temporaryFolder } from '../cli/fake';
import { planOf } from '../plan/manifests';
import { read } from '../prove/manifests';

const PROGRAMS = programsOf(snippets('', 'typescript')).filter(({ text }) => !/^test\(/m.test(text));

const folder = temporaryFolder();
const before = process.cwd();
beforeEach(() => process.chdir(folder()));
afterEach(() => process.chdir(before));

test.each(PROGRAMS)('program $# of $page', ({ text }) => {
  const manifests = asText(objectsOfProgram(text));
  const report = prove(read(manifests), {});
  const plan = planOf('', manifests);
  const rows = affectedBy(plan);
  const suggestions = report.sets
    .flatMap(findings)
    .filter(({ diagnostic }) => diagnostic.severity !== 'limit' || diagnostic.avoidable);
  const objections = rows
    .flatMap(({ consequences }) => consequences)
    .filter((each) => isSerious(each) || each.rule === 'finding');
  const isOfLibrary = ({ name }: { name: string }) => plan.sets.some((set) => name.startsWith(`${set.name}-`));
  const noise = [
    ...[...report.diagnostics, ...suggestions.map(({ diagnostic }) => diagnostic)].map(({ message }) => message),
    // A Secret that the program leaves to its user is rightly named.
    ...objections.map(({ details }) => details[0].lines[0]).filter((line) => !line.includes('need Secret broker-')),
    ...rows.filter((row) => row.kind !== undefined && isOfLibrary(row)).map(({ name }) => `a row for ${name}`),
    ...(planText(plan).match(/.*(?:Not checked|cdk8s-stateful\/|SETTINGS|PGDATA).*/g) ?? []),
    // The library's own additions to its pods must not pass for those of the program.
    ...(text.includes('.workload') ? [] : (manifests.match(/\\n(?:workload\.|patch: )[^\\]*/g) ?? [])),
  ];
  // MySQL's driver for Java and a chart take no CA from `connect`, so they are rightly named.
  const hasPlain = /liquibase|addConnectionSecret/.test(text);
  // Only a StatefulDatabase has its further objects in its own row. The objects of the backups of volumes are named apart.
  const isOfVolumes = (line: string): boolean =>
    manifests.includes('RESTIC_REPOSITORY') && /^(?:a row for|Not checked: PrometheusRule) \w+-backup\b/.test(line);
  expect(noise.filter((line) => !(hasPlain && line.endsWith('without verified TLS')) && !isOfVolumes(line))).toEqual(
    [],
  );
  expect([report.exitCode, plan.exitCode]).toEqual([0, 0]);
});
