/** The long tests of an engine, and the engines that a change touches. */
import { GATE, SHORT_STEPS } from './gate';
import { filesMatching, filesOf, type Step, stepsOf } from './part';
import { POOL } from './pool';
import { git } from './runs';
import { read, ROOT } from '../files';
import { Failure } from '../shell';

export const engineNames = (): string[] =>
  filesMatching(['engines/!(shared)/descriptor.ts']).map((path) => path.split('/')[1]);

/** The folders of `src/constructs/engines` that serve other engines than their name says. */
const SHARED_FOLDERS: Readonly<Record<string, readonly string[]>> = {
  imports: ['mariadb', 'mongodb', 'mysql', 'postgresql'],
  mysql: ['mariadb', 'mysql'],
  search: ['elasticsearch', 'opensearch'],
};

/** The folders of `test` whose files run PostgreSQL, although neither their paths nor their imports name it. */
const OF_POSTGRESQL = /^(add-ons|continuous|platforms|production|runbooks)\//;

/** A change of an engine's folder touches that engine. A change of another script of the pods touches all engines. */
export function enginesTouchedBy(paths: readonly string[]): string[] {
  const all = engineNames();
  const touched = paths.flatMap((path) => {
    const folder = /^src\/constructs\/engines\/([^/]+)\//.exec(path)?.[1];
    if (folder !== undefined) return SHARED_FOLDERS[folder] ?? [folder];
    return /^src\/constructs\/.*\.(sh|py|js|sql)$/.test(path) ? all : [];
  });
  return all.filter((engine) => touched.includes(engine));
}

/** The paths that differ between a commit and the working tree. */
export function changedPaths(base: string): string[] {
  const changed = git(ROOT, 'diff', '-z', '--name-only', '--no-renames', base, '--');
  const added = git(ROOT, 'ls-files', '-z', '--others', '--exclude-standard');
  if (changed === undefined || added === undefined)
    throw new Failure(`Git cannot compare the tree with ${base}. Name a commit, such as main or HEAD~1.`);
  return `${changed}${added}`.split('\0');
}

function runsEngine(file: string, engine: string): boolean {
  if (file.split(/[/.-]/).includes(engine) || (engine === 'postgresql' && OF_POSTGRESQL.test(file))) return true;
  const source = read(`test/${file}`);
  return new RegExp(`from '[./]+(engines/)?(${engine}/|targets')`).test(source);
}

/** The long files that run one of these engines, each as a step. */
export function stepsOfEngines(engines: readonly string[], where: 'gate' | 'pool'): Step[] {
  const parts = where === 'pool' ? POOL : GATE.filter(({ name }) => name !== 'commit').flatMap((suite) => suite.parts);
  return parts
    .flatMap(stepsOf)
    .flatMap((step) => filesOf(step).map((file) => ({ part: step.part, files: [file] })))
    .filter(({ files: [file] }) => file.endsWith('.suite.ts') && engines.some((engine) => runsEngine(file, engine)));
}

/** The first steps of an engine's example, as the suite `alpha` runs them. */
export function shortStep(engine: string): Step {
  const file = `engines/${engine}/engine.suite.ts`;
  const step = stepsOfEngines([engine], 'gate').find(({ files }) => files![0] === file);
  if (step === undefined) throw new Failure(`${engine} has no short test. Run: npm run suite -- engines/${engine}/`);
  return { part: { ...step.part, name: 'short', only: SHORT_STEPS }, files: [file] };
}
