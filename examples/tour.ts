import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join, relative } from 'path';
import { pathToFileURL } from 'url';
import type { Chart } from 'cdk8s';
import { APPS, Example } from './apps';
import { ACCIDENTS, runDemo } from './demos';
import { File, proofOf, proofsOfApps, refutedRules, statesOf } from './proof';
import { REFUTED, Refuted } from './refuted';
import { app as shop } from './shop/main';
import { thousands } from '../src/base/format';
import { terminalOn } from '../src/cli/output/terminal';
import type { Report, SetReport } from '../src/prove/report';
import { counted } from '../src/report/format/layout';
import type { Palette } from '../src/report/format/palette';
import { html } from '../src/report/html';
import { proveView } from '../src/report/html/prove-view';

const ROOT = join(__dirname, '..');
const CLI = 'npm run -s cli --';
const NAME_WIDTH = Math.max(...[...APPS, ...REFUTED].map(({ name }) => name.length));
const LABEL_WIDTH = 'REFUTED'.length;
const DESCRIPTION_WIDTH = Math.max(...APPS.map(({ description }) => description.length));

/** In the shop, Valkey with Sentinel has the first of these limits, and PostgreSQL with failover the other. */
const FAILOVER_LIMITS = ['availability/quorum', 'rollout/converges'];

type Expected = Pick<Refuted, 'errors' | 'limits'>;
type Say = (line: string) => void;

/**
 * Synthesizes and proves every example and prints the results. Returns the names of the examples whose result differs
 * from the expected one.
 */
export function tour(say: Say, palette: Palette): string[] {
  say(palette.strong('A shop with PostgreSQL, Valkey and a migration, in three stages (examples/shop):'));
  const stages = proofOf([synthesize({ app: shop })]);
  const unexpectedStages = shop.charts.filter((chart) => !showStage(chart, stages, say, palette));

  say('');
  say(palette.strong('Merges that `plan` stops, and a rollout that `diagnose` explains:'));
  const unexpectedAccidents = ACCIDENTS.filter((accident) => !showAccident(accident, say, palette));

  say('');
  say(palette.strong('More examples written with constructs:'));
  const apps = proofsOfApps(APPS.map(synthesize));
  const setsOfApps = apps.flatMap(({ sets }) => sets);
  const unexpectedApps = APPS.filter(
    (example) => !showApp(example, within(setsOfApps, example.app.outdir), say, palette),
  );

  say(
    palette.faint(
      'Some limits remain that no such manifest can avoid; `prove` names them. etcd, Valkey and PostgreSQL with failover have further ones.',
    ),
  );

  say('');
  say(palette.strong('Manifests that look right but are broken:'));
  const broken = proofOf(REFUTED.map(({ name }) => fileOf(name, 'broken.yaml')));
  const fixed = proofOf(REFUTED.map(({ name }) => fileOf(name, 'fixed.yaml')));
  const unexpectedRefuted = REFUTED.filter((each) => {
    const folder = folderOf(each.name);
    return !showRefuted(each, within(broken.sets, folder), within(fixed.sets, folder), say, palette);
  });

  const proofs = [stages, ...apps, broken, fixed];
  const total = (count: (report: Report) => number) => proofs.reduce((sum, report) => sum + count(report), 0);
  const unexpected = [...unexpectedAccidents, ...unexpectedApps, ...unexpectedRefuted].map(({ name }) => name);
  if (unexpectedStages.length > 0) unexpected.unshift('shop');
  say('');
  say(
    `${counted(
      total(({ sets }) => sets.length),
      'StatefulSet',
    )}, ${counted(
      total(({ explored }) => explored),
      'state',
    )} explored (StatefulSets that behave alike share them).`,
  );
  say(
    unexpected.length === 0
      ? palette.good('All results are as expected.')
      : palette.bad(`Unexpected results: ${unexpected.join(', ')}.`),
  );
  say(
    palette.faint(
      'LIMIT: Kubernetes does not guarantee this for such a StatefulSet. `prove` fails only if a change of the manifest would avoid it.',
    ),
  );
  say('');
  say(palette.strong('Step through the counterexamples in a browser:'));
  say(`  ${writePage(broken)}`);
  say('');
  say(palette.strong('Try next:'));
  for (const name of ['shop', 'flux', 'stuck-rollout']) say(`  npm start -- ${name}`);
  say(`  ${CLI} prove path/to/your/manifests`);
  return unexpected;
}

/** Writes the report of the broken manifests as a page, and returns its address. */
function writePage(report: Report): string {
  const folder = join(ROOT, 'dist');
  const page = join(folder, 'examples.html');
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    page,
    html(
      proveView(report, {
        source: (file) => readFileSync(join(ROOT, file), 'utf8').split('\n'),
        replay: () => `${CLI} replay examples/refuted/*/broken.yaml`,
      }),
    ),
  );
  return pathToFileURL(page).href;
}

function showStage(chart: Chart, report: Report, say: Say, palette: Palette): boolean {
  const sets = report.sets.filter(({ namespace }) => namespace === chart.namespace);
  const description = sets.map(({ name, replicas }) => `${name} on ${counted(replicas, 'server')}`).join(', ');
  const limits = sets.some(({ replicas }) => replicas > 1) ? FAILOVER_LIMITS : [];
  return showApp({ name: chart.node.id, description, limits, app: shop }, sets, say, palette);
}

function showAccident({ name, verdict, story }: (typeof ACCIDENTS)[number], say: Say, palette: Palette): boolean {
  const isFound = runDemo(name, { ...terminalOn({ colours: false }), out: () => undefined }) === 0;
  const label = isFound ? palette.doubtful(verdict.padEnd(LABEL_WIDTH)) : palette.bad('UNEXPECTED');
  say(`  ${label}  ${name.padEnd(NAME_WIDTH)}  ${story}`);
  return isFound;
}

function showApp(
  { name, description, limits = [] }: Example,
  sets: readonly SetReport[],
  say: Say,
  palette: Palette,
): boolean {
  const isSound = isAsExpected(sets, { errors: [], limits });
  const proved = isSound ? palette.good('PROVED '.padEnd(LABEL_WIDTH)) : palette.bad('NOT PROVED');
  say(
    `  ${proved}  ${name.padEnd(NAME_WIDTH)}  ${description.padEnd(DESCRIPTION_WIDTH)}  ${thousands(statesOf(sets))} states`,
  );
  return isSound;
}

function showRefuted(
  refuted: Refuted,
  broken: readonly SetReport[],
  fixed: readonly SetReport[],
  say: Say,
  palette: Palette,
): boolean {
  const [isBroken, isFixed] = [
    isAsExpected(broken, refuted),
    isAsExpected(fixed, { errors: [], limits: refuted.remaining }),
  ];
  const label = refuted.errors.length > 0 ? 'REFUTED' : 'LIMIT';
  const colour = refuted.errors.length > 0 ? palette.bad : palette.doubtful;
  const indent = ' '.repeat(2 + LABEL_WIDTH + 2 + NAME_WIDTH + 2);
  say(
    `  ${isBroken ? colour(label.padEnd(LABEL_WIDTH)) : palette.bad('UNEXPECTED')}  ${refuted.name.padEnd(NAME_WIDTH)}  ${refuted.story}`,
  );
  say(palette.faint(`${indent}${evidence(refuted, broken)}`));
  say(
    `${indent}fixed: ${isFixed ? palette.good('PROVED') : palette.bad('NOT PROVED')} with ${linesAdded(refuted.name)}`,
  );
  return isBroken && isFixed;
}

/** Whether exactly the expected rules are refuted, every other guarantee is proved, and there are no warnings. */
function isAsExpected(sets: readonly SetReport[], expected: Expected): boolean {
  const same = (some: readonly string[], others: readonly string[]) =>
    [...some].sort().join() === [...others].sort().join();
  const isDecided = sets.every((set) =>
    set.cells.every((cell) => cell.verdict === 'PROVED' || cell.verdict === 'REFUTED'),
  );
  return (
    sets.length > 0 &&
    isDecided &&
    same(refutedRules(sets, 'error'), expected.errors) &&
    same(refutedRules(sets, 'limit', expected.limits), expected.limits) &&
    refutedRules(sets, 'question').length === 0 &&
    refutedRules(sets, 'warning').length === 0
  );
}

/** The rule that the example demonstrates, and the length of its shortest counterexample. */
function evidence({ errors, limits }: Expected, sets: readonly SetReport[]): string {
  const [rule] = [...errors, ...limits];
  const cells = sets
    .flatMap((set) => set.cells)
    .filter(({ verdict, guarantee }) => verdict === 'REFUTED' && guarantee === rule);
  const cell =
    cells.find(({ scenario }) => scenario === 'bootstrap') ??
    cells.find(({ severity }) => severity === 'error') ??
    cells[0];
  const steps = cell?.counterexample?.timeline.steps.length;
  return steps === undefined
    ? `${rule}, found without exploring`
    : `${cell.guarantee}, shortest counterexample: ${counted(steps, 'step')}`;
}

/** The lines that only the fixed manifest has. */
function linesAdded(name: string): string {
  const before = fileOf(name, 'broken.yaml').text.split('\n');
  return fileOf(name, 'fixed.yaml')
    .text.split('\n')
    .filter((line) => !before.includes(line))
    .map((line) => line.trim())
    .join(', ');
}

/** It writes no file, so that it cannot disturb an example that runs at the same time. */
function synthesize({ app }: Pick<Example, 'app'>): File {
  return { path: relative(ROOT, join(app.outdir, 'app.k8s.yaml')), text: app.synthYaml() };
}

const folderOf = (name: string): string => join(__dirname, 'refuted', name);
const fileOf = (name: string, file: string): File => read(join(folderOf(name), file));
const read = (path: string): File => ({ path: relative(ROOT, path), text: readFileSync(path, 'utf8') });

function within(sets: readonly SetReport[], folder: string): SetReport[] {
  return sets.filter((set) => !relative(folder, join(ROOT, set.where.file)).startsWith('..'));
}
