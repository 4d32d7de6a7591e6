/**
 * Synthesizes both versions of cdk8s apps whose manifests are not in git. They run in temporary copies of the
 * repository, with the packages that are installed in the working folder. The old one can get its own.
 */
import { mkdirSync } from 'fs';
import { join, posix, relative } from 'path';
import { type App, appsIn, appsInSettings, hasManifests, isConcerned, PACKAGE, type Version } from './apps';
import { checkOut, copyFiles, versionOf } from './checkout';
import { installCommandFor, type Installer, installerFor } from './install';
import { differentLock, outdatedPackage } from './locked';
import { linkPackages } from './packages';
import { isSource } from './stale';
import { commandInFolder, type Failure, type Refusal, refusalToRun, removeOutput, synthesize } from './synthesize';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import { NOT_RENDERED } from '../../manifest/findings';
import type { Base } from '../git/git';
import type { Listings } from '../git/listings';
import type { Progress } from '../progress';
import { realPath } from '../real-path';
import { inTemporaryFolder } from '../temporary-folder';
import { isBelow, withSlashes } from '../units/paths';
import type { RefusedUnit } from '../../plan/units/unit';

/** Copies of both versions of the repository, with the manifests that are synthesized in them. */
export interface Synthesized {
  readonly trees: { readonly old: string; readonly new: string };
  /** The folders of the apps. */
  readonly apps: readonly string[];
  /** Findings about apps that are not compared, or not in full. */
  readonly notCompared: readonly Diagnostic[];
  /** The apps that only the old version can synthesize. */
  readonly refused: readonly RefusedUnit[];
}

export interface VersionOptions {
  /** The path that the user compares. */
  readonly path: string;
  /** False for --no-render. */
  readonly mayRun: boolean;
  /** Whether apps run only in a repository that had one before, whose owners therefore run code of changes. */
  readonly needsOldApp: boolean;
  /** Whether the packages of the old version may be downloaded, if they differ. */
  readonly mayInstall: boolean;
  readonly terminal: Progress;
}

/** Gives a function both versions, or undefined if no app has to run: one runs only if git lacks its manifests. */
export function withSynthesized<T>(
  base: Base,
  listings: Listings,
  { path, mayRun, needsOldApp, mayInstall, terminal }: VersionOptions,
  read: (synthesized: Synthesized | undefined) => T,
): T {
  const before = versionOf(listings.before);
  const after = versionOf(listings.after);
  const compared = withSlashes(relative(realPath(base.root), realPath(path))) || '.';
  const pairs = pairsToRun(before, after).filter((pair) => isConcerned(latest(pair), compared));
  if (pairs.length === 0) return read(undefined);
  const isFirst = needsOldApp && appsIn(before).length === 0;
  return inTemporaryFolder((temporary) => {
    const trees = { old: join(temporary, 'old'), new: join(temporary, 'new') };
    Object.values(trees).forEach((tree) => mkdirSync(tree));
    checkOut(base, trees.old);
    copyFiles(base, after.names, trees.new);
    const apps = pairs.map((pair) => latest(pair).folder);
    linkPackages(base.root, trees.old, { packages: packagesIn(before), apps });
    linkPackages(base.root, trees.new, { packages: packagesIn(after), apps });
    const install = mayInstall ? installerFor(trees.old, packagesIn(before)) : undefined;
    const results = pairs.flatMap((pair) => {
      const found = synthesizeBoth(pair, { base, trees, files: after.names, mayRun, isFirst, install, terminal });
      return isBystander(latest(pair), listings) ? found.filter((result) => 'step' in result) : found;
    });
    const notCompared = results.filter((result) => 'rule' in result);
    return read({ trees, apps, notCompared, refused: results.filter((result) => 'step' in result) });
  });
}

/** Whether the change is only about manifests or pages outside of the app. Then it is no gap if the app cannot run. */
function isBystander({ folder }: App, { changed }: Listings): boolean {
  const isOther = (name: string) => !isBelow(folder, name) && /(?<!lock)\.(?:ya?ml|md)$/.test(name);
  return changed.size > 0 && [...changed].every(isOther);
}

/** The versions of an app. A change can add or remove it. */
export interface AppPair {
  readonly old?: App;
  readonly new?: App;
}

const latest = (pair: AppPair): App => (pair.new ?? pair.old)!;

/** If git has the manifests of one version only, both are synthesized, so that they are made in the same way. */
export function pairsToRun(before: Version, after: Version): AppPair[] {
  // The change that names an app in the settings does not create it.
  const existing = appsInSettings(after).filter(({ folder }) =>
    before.names.some((name) => isBelow(folder, name) && isSource(name)),
  );
  const oldApps = [...appsInSettings(before), ...existing, ...appsIn(before)];
  const newApps = appsIn(after);
  const folders = new Set([...newApps, ...oldApps].map(({ folder }) => folder));
  const inFolder = (apps: readonly App[], folder: string): App | undefined => apps.find((app) => app.folder === folder);
  return [...folders]
    .map((folder): AppPair => ({ old: inFolder(oldApps, folder), new: inFolder(newApps, folder) }))
    .filter(
      (pair) =>
        (pair.old !== undefined && !hasManifests(pair.old, before.names)) ||
        (pair.new !== undefined && !hasManifests(pair.new, after.names)),
    );
}

const packagesIn = ({ names }: Version): string[] => [
  '.',
  ...names
    .filter((name) => posix.basename(name) === PACKAGE)
    .map((name) => posix.dirname(name))
    .filter((folder) => folder !== '.'),
];

interface SynthesisContext {
  readonly base: Base;
  readonly trees: { readonly old: string; readonly new: string };
  readonly mayRun: boolean;
  /** Whether the change adds the first app, and that must not run. */
  readonly isFirst: boolean;
  /** The file names of the new version. */
  readonly files: readonly string[];
  readonly install?: Installer;
  readonly terminal: Progress;
}

function synthesizeBoth(pair: AppPair, context: SynthesisContext): (Diagnostic | RefusedUnit)[] {
  const { trees, mayRun, isFirst, terminal } = context;
  const { root, commit } = context.base;
  const app = latest(pair);
  const name = app.folder === '.' ? 'this app' : app.folder;
  const revision = commit.slice(0, 10);
  const file = posix.relative(withSlashes(relative(realPath(root), realPath('.'))), app.file);
  const where = { file, line: 1, column: 1 };
  // Without this, all objects of the other version would look created or removed.
  const removeOutputs = () => {
    removeOutput(pair.old ?? app, trees.old);
    removeOutput(app, trees.new);
  };
  const finding = (message: Sentence, advice: Sentence): Diagnostic => ({
    rule: NOT_RENDERED,
    severity: 'question',
    message,
    advice,
    where,
  });
  const leftOut = (reason: Sentence, advice = byHand(app)): Diagnostic[] => {
    removeOutputs();
    return [finding(`${name} is not compared, because its manifests are not in git, and ${reason}`, advice)];
  };
  const refused = (error: string): RefusedUnit[] => {
    removeOutputs();
    const appName = app.folder === '.' ? 'app' : posix.basename(app.folder);
    return [{ kind: 'cdk8s', name: appName, namespace: 'default', where, step: 'build', error }];
  };
  if (pair.old?.syntaxError !== undefined) return leftOut(`at ${revision}, ${pair.old.syntaxError}`);
  if (app.syntaxError !== undefined) {
    return pair.old === undefined ? leftOut(app.syntaxError, 'correct that file') : refused(app.syntaxError);
  }
  if (isFirst) {
    const why = 'with --fetch no code is run in a repository that had no app before';
    return leftOut(why, 'plan this change without --fetch');
  }
  const refusal = refusalToRun(app, root, mayRun);
  if (refusal !== undefined) return leftOut(refusal.reason, refusal.advice);

  const gap = providePackages(pair, name, context);
  if (gap?.preventsRun) return leftOut(gap.reason, gap.advice);
  terminal.progress?.(`synthesizing ${name} at ${revision} and in the present files`);
  const failures = synthesizePair(pair, trees);
  terminal.progress?.('');
  if (failures.new !== undefined) {
    const { command, folder, reason, isKilled, lacksOutput } = failures.new;
    const error = `${command} fails in the present files: ${reason}`;
    const workedBefore = pair.old !== undefined && failures.old === undefined && gap === undefined;
    // A CI job has installed the packages of each version, in a checkout without ignored files.
    const mayBeLocal = context.install === undefined && (lacksOutput || MISSING.test(reason));
    if (!workedBefore || isKilled || mayBeLocal || FAILED_DOWNLOAD.test(reason)) {
      return leftOut(error, `correct it, and see that this works: ${commandInFolder(folder, command)}`);
    }
    return refused(error);
  }
  if (failures.old !== undefined)
    return leftOut(`${failures.old.command} fails at ${revision}: ${failures.old.reason}`);
  terminal.error(`Synthesized ${name} with "${app.command}", at ${revision} and in the present files.\n`);
  return gap === undefined ? [] : [finding(gap.reason, gap.advice)];
}

/** The reason why a version lacks the packages of its lock file. */
interface PackageGap extends Required<Refusal> {
  readonly preventsRun?: true;
}

/** Installs the packages of the old version, if the change has others. */
function providePackages(pair: AppPair, name: string, context: SynthesisContext): PackageGap | undefined {
  const { base, trees, files, install, terminal } = context;
  const app = latest(pair);
  const lock = pair.old && pair.new && differentLock(app, trees.old, trees.new, files.filter(isSource));
  if (lock === undefined) return undefined;
  const revision = base.commit.slice(0, 10);
  const command = installCommandFor(trees.old, lock);
  if (command === undefined || install === undefined) {
    const reason =
      `${lock} changes packages of ${name}, and both versions were synthesized with the installed ones,` +
      ' so effects of the packages are missing here';
    const fetch = `let plan install the packages of the old version: npx cdk8s-stateful plan ${revision} --fetch`;
    return { reason, advice: command === undefined ? byHand(app) : fetch };
  }
  const outdated = outdatedPackage(app, trees.new, lock);
  if (outdated !== undefined) {
    const advice = `install the present packages: ${commandInFolder(posix.dirname(lock), command)}`;
    return { reason: `the installed ${outdated} is not the version in ${lock}`, advice, preventsRun: true };
  }
  terminal.progress?.(`installing the packages of ${name} at ${revision}`);
  const failure = install(lock);
  terminal.progress?.('');
  if (failure === undefined) return undefined;
  return { reason: `${command} fails at ${revision}: ${failure}`, advice: byHand(app), preventsRun: true };
}

/** The copy lacks the files that git ignores, and a new package may not be installed. */
const MISSING = /cannot find (?:module|package)|not ?found|ENOENT/i;
const FAILED_DOWNLOAD = /ENOTFOUND|ECONN|EAI_AGAIN|dial tcp/i;

function synthesizePair(pair: AppPair, trees: Synthesized['trees']): Partial<Record<keyof AppPair, Failure>> {
  const present = (['old', 'new'] as const).filter((version) => pair[version] !== undefined);
  const failures = synthesize(
    present.map((version) => ({ app: pair[version]!, tree: trees[version], isMerged: version === 'old' })),
  );
  return Object.fromEntries(present.map((version, index) => [version, failures[index]]));
}

const byHand = ({ output }: App): Sentence =>
  'synthesize the old version in a checkout with its own packages,' +
  ` and compare the directories: npx cdk8s-stateful plan OLD/${output} ${output}`;
