/** Manifests that cdk8s synthesized before the last change of their app. */
import { readdirSync, readFileSync, statSync } from 'fs';
import { basename, posix } from 'path';
import { searchableText } from '../../manifest/text';
import { type App, appsIn, CONFIG, PACKAGE, synthesisCommand } from './apps';
import { commandInFolder } from './synthesize';
import type { Diagnostic } from '../../manifest/diagnostic';
import { STALE_OUTPUT } from '../../manifest/findings';
import { isBelow, withSlashes } from '../units/paths';
import { once } from '../../manifest/once';
import { unchangedSinceCommitOf } from '../git/unchanged-files';

/** A copy or an unpacked archive gets its files within moments. For a checkout, which can be slow, git is asked. */
const MOMENT_MS = 500;

const SOURCE = /\.(?:[cm]?[jt]s|py|go|java)$/;
const NO_PART_OF_APP = /\.(?:d|test|spec)\.[cm]?[jt]s$|_test\.go$|^test_|^\./;
const OTHER_FOLDERS = ['node_modules', 'venv', 'vendor', 'target', 'coverage', 'test', 'tests', '__pycache__'];

/** Whether a file can be a part of the program of an app. */
export const isSource = (path: string): boolean => SOURCE.test(path) && !NO_PART_OF_APP.test(posix.basename(path));

/** @param paths the manifests that were read */
export function staleOutputs(paths: readonly string[]): Diagnostic[] {
  const byFolder = Map.groupBy(paths.map(withSlashes), (path) => posix.dirname(path));
  const above = new Set(
    [...byFolder.keys()].flatMap((folder) => ['.', '..', '../..'].map((up) => posix.join(folder, up))),
  );
  return [...above].flatMap(appsAt).flatMap((app): Diagnostic[] => {
    const manifests = [...byFolder].flatMap(([folder, files]) =>
      posix.normalize(folder) === app.output || isBelow(app.output, folder) ? files : [],
    );
    if (manifests.length === 0 || app.output === app.folder) return [];
    const synthesizedAt = Math.max(...manifests.map(changedAt));
    const committed = once(() => unchangedSinceCommitOf(app.output, app.folder));
    const newer = [app.file, ...sourcesIn(app.folder, app)]
      .filter((file) => basename(file) !== PACKAGE && changedAt(file) > synthesizedAt + MOMENT_MS)
      .find((file) => !committed().has(posix.relative(app.folder, file)));
    if (newer === undefined) return [];
    return [
      {
        rule: STALE_OUTPUT,
        severity: 'warning',
        message:
          `the manifests in ${app.output} are older than ${newer},` +
          ' so the answers may be about an earlier version of the app',
        advice: `synthesize them again: ${commandInFolder(app.folder, synthesisCommand(app))}`,
      },
    ];
  });
}

/** The app is beside its output, and so often outside of the folders that the user named. */
function appsAt(folder: string): App[] {
  const declarations = new Map(
    [CONFIG, PACKAGE]
      .map((name) => posix.join(folder, name))
      .flatMap((file) =>
        ifReadable(() => (statSync(file).isFile() ? [[file, searchableText(readFileSync(file))] as const] : [])),
      ),
  );
  return appsIn({ names: [], declarations }).filter(({ syntaxError }) => syntaxError === undefined);
}

const changedAt = (file: string): number => ifReadable(() => [statSync(file).mtimeMs])[0] ?? 0;

/** Without JavaScript that was compiled from the TypeScript beside it, and without other apps. */
export function sourcesIn(folder: string, app: App): string[] {
  const entries = ifReadable(() => readdirSync(folder, { withFileTypes: true }));
  const names = new Set(entries.map(({ name }) => name));
  if (folder !== app.folder && names.has(CONFIG)) return [];
  const parts = entries.filter(({ name }) => !NO_PART_OF_APP.test(name)).sort((a, b) => (a.name < b.name ? -1 : 1));
  return parts.flatMap((entry) => {
    const { name } = entry;
    const path = posix.join(folder, name);
    if (entry.isDirectory()) return OTHER_FOLDERS.includes(name) || path === app.output ? [] : sourcesIn(path, app);
    return SOURCE.test(name) && !(name.endsWith('.js') && names.has(name.replace(/js$/, 'ts'))) ? [path] : [];
  });
}

/** A file that is missing or forbidden is no reason to fail the run. */
function ifReadable<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    return [];
  }
}
